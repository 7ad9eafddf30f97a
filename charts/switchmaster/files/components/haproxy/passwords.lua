-- What HAProxy's checks log in with, kept as the mounted Secret has it. Not by a reload: a new process takes every server for
-- good until it has asked, and the old one keeps its connections and its password.
-- The servers see a changed Secret at their own time, so one that refuses the password is shown those before it.
local folder, map = os.getenv('AUTH_DIR'), os.getenv('LOGINS')
-- The newest first. More than two, for a change that is changed again before the servers have seen it.
local known = { ['password'] = {}, ['sentinel-password'] = {} }
local KEPT = 4
local PING = 'PING\r\n'

-- The first line, as the servers read it. A Secret is mounted in memory: reading it keeps no connection waiting.
local function read(key)
  local file = io.open(folder .. '/' .. key)
  if not file then return '' end
  local line = file:read('l')
  file:close()
  return line or ''
end

-- As Redis' own protocol has it and in hexadecimal: no character of a password means anything on the way then.
local function login(password)
  if password == '' then return PING end
  return '*2\r\n$4\r\nAUTH\r\n$' .. #password .. '\r\n' .. password .. '\r\n'
end

local function set(name, commands)
  core.set_map(map, name, (commands:gsub('.', function(byte) return ('%02x'):format(byte:byte()) end)))
end

local function look()
  for key, passwords in pairs(known) do
    local password = read(key)
    if password ~= passwords[1] then
      table.insert(passwords, 1, password)
      passwords[KEPT + 1] = nil
      local earlier = ''
      for i = 2, #passwords do
        if passwords[i] ~= '' then earlier = earlier .. login(passwords[i]) end
      end
      -- What follows the server's answer goes by how that begins: 2B is a plus, 2D a minus.
      set('2B/' .. key, PING)
      set('2D/' .. key, earlier .. PING)
      set(key, login(password))
      if #passwords > 1 then core.log(core.notice, 'using the new ' .. key) end
    end
  end
end

core.register_init(look)
core.register_task(function()
  while true do
    core.sleep(1)
    look()
  end
end)
