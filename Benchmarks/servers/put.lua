-- A wrk script in which each connection repeatedly stores a value of SIZE bytes. SYSTEM selects the API, and threads are assigned to PORTS
-- round-robin.
local ports, count = {}, 0
for port in os.getenv("PORTS"):gmatch("%d+") do table.insert(ports, port) end

function setup(thread)
  thread.addr = wrk.lookup("127.0.0.1", ports[count % #ports + 1])[1]
  count = count + 1
end

local size = tonumber(os.getenv("SIZE"))
if os.getenv("SYSTEM") == "etcd" then
  -- etcd's JSON API takes the key and the value in Base64. They are the same bytes that fastraft-node gets.
  local value = string.rep("dnZ2", math.floor(size / 3)) .. ({"", "dg==", "dnY="})[size % 3 + 1]
  wrk.method, wrk.path, wrk.body = "POST", "/v3/kv/put", '{"key":"a2V5","value":"' .. value .. '"}'
else
  wrk.method, wrk.path, wrk.body = "PUT", "/keys/key", string.rep("v", size)
end

function done(summary, latency)
  local stored = summary.requests - summary.errors.status
  print(stored * 1e6 / summary.duration, latency:percentile(50) / 1e3, latency:percentile(99) / 1e3)
end
