import { createHash } from 'node:crypto'

/** A script of this client, which is sent in full the first time and by its hash after that. */
export interface Lua {
  readonly source: string
  readonly sha: string
}

export const sha1 = (text: string): string => createHash('sha1').update(text).digest('hex')

const luaOf = (source: string): Lua => ({ source, sha: sha1(source) })

/** A record of replies has this score plus its position, which keeps it apart from the marker's other members. */
export const RECORDS: number = 1e15

/** The replies of one call that do not fit into this many bytes are not stored. */
export const MOST_STORED_BYTES: number = 2 ** 20

/** Lua cannot pass many more arguments to a function. */
export const MOST_WORDS = 7000

/** In the plan of {@link BATCH}, each command is its number of words plus one of these. */
export const MODES = {
  plain: 0,
  /** A read whose reply is not stored. */
  unstored: 10_000,
  counter: 20_000,
  resp3: 30_000,
  /** A pop that tries each of its keys. */
  perKey: 40_000,
  perKeyResp3: 50_000,
} as const

/**
 * Both kinds of script take these last arguments, and reply alike:
 *
 * - `null`: the marker does not have the expected link, so nothing has run.
 * - an error: the server refuses the marker, so nothing has run.
 * - `{ update, ...replies }`: it has run. `update` is an error if the marker could not be updated.
 *
 * The parts of a transaction share one link, so each accepts the link that an earlier part has set. `probe` makes the check
 * a write, which the server refuses whenever it would refuse the update.
 */
const CHECK = `
local key, link, done, first, delivered, option = unpack(ARGV, #ARGV - 5)
local probe, found = option:find('probe', 1, true)
if probe then found = redis.pcall('zadd', key, 'xx', 'incr', 0, 'link') else found = redis.pcall('zscore', key, 'link') end
if type(found) == 'table' then return found end
if found ~= link and tonumber(found) ~= link + 1 then return false end`

/** Defines `mark()`, which stores replies in the marker, and drops those that the client has delivered. */
const MARK = `
local function mark(replies)
  local record = cmsgpack.pack(first, replies)
  if #record > ${MOST_STORED_BYTES} then
    local room, fitting = ${MOST_STORED_BYTES}, {}
    for i, reply in pairs(replies) do
      local size = #cmsgpack.pack(i, reply)
      if size <= room then fitting[i], room = reply, room - size end
    end
    record = cmsgpack.pack(first, fitting)
  end
  local added = redis.pcall('zadd', key, 'gt', link + 1, 'link', done, 'done', ${RECORDS} + done, record)
  if added == 3 then redis.pcall('pexpire', key, option:match('ttl=(%d+)')) end
  if delivered ~= '' then redis.pcall('zremrangebyscore', key, '${RECORDS}', delivered) end
  return added
end`

/**
 * Runs commands, and stores their replies. Its arguments are a plan, the words of all commands, and those of {@link CHECK}.
 * With the option `acl` it first checks the user's permissions, as MULTI would, and replies 0 if one is missing.
 */
export const BATCH: Lua = luaOf(`${CHECK}${MARK}
local plan, call, words = cjson.decode(ARGV[1]), redis.pcall, ARGV
if option:find('acl', 1, true) then
  local at = 2
  for _, step in ipairs(plan) do
    local last = at + step % 10000 - 1
    if not redis.acl_check_cmd(unpack(words, at, last)) then
      call('zadd', key, 'xx', -1, 'link')
      return 0
    end
    at = last + 1
  end
  if option:find('only', 1, true) then return {0} end
end
local replies, unstored, at = {}, {}, 2
for i = 1, #plan do
  local step = plan[i]
  local count = step % 10000
  local mode, last, reply = step - count, at + count - 1
  local isResp3 = mode == ${MODES.resp3} or mode == ${MODES.perKeyResp3}
  if isResp3 then redis.setresp(3) end
  if mode < ${MODES.perKey} then reply = call(unpack(words, at, last)) else
    for j = at + 1, last do
      local popped = call(words[at], words[j])
      if type(popped) == 'string' then reply = {words[j], popped}
      elseif popped and popped.err then reply = popped
      elseif popped and popped[1] then reply = {words[j], popped[1], popped[2]} end
      if reply then break end
    end
  end
  if isResp3 then redis.setresp(2) end
  if mode == ${MODES.unstored} then unstored[i] = true
  elseif mode == ${MODES.counter} and type(reply) == 'number' and (reply >= 2^53 or reply <= -2^53) then
    local name = words[at]:lower()
    local exact = name == 'hincrby' and call('hget', words[at + 1], words[at + 2]) or call('get', words[at + 1])
    if type(exact) == 'string' then reply = exact end
  end
  replies[i], at = reply or false, last + 1
end
local stored = replies
if next(unstored) then
  stored = {}
  for i = 1, #plan do if not unstored[i] then stored[i] = replies[i] end end
end
table.insert(replies, 1, mark(stored))
return replies`)

/** Drops the delivered replies from a marker if it is given their score. Otherwise it returns all, each with its position. */
export const RECALL: Lua = luaOf(`
local key, delivered = ARGV[1], ARGV[2]
if delivered then return redis.call('zremrangebyscore', key, '${RECORDS}', delivered) end
local found = {}
for _, record in ipairs(redis.call('zrangebyscore', key, '${RECORDS}', '+inf')) do
  local first, replies = cmsgpack.unpack(record)
  for i, reply in pairs(replies) do found[#found + 1] = {first + i - 1, reply} end
end
return found`)

/**
 * Defines `storable()`, which copies a script's result into a form that survives cmsgpack. It fails for a result that is
 * nested too deeply, and for a boolean if the script may have changed what that means.
 */
const storable = (mayUseResp3: boolean): string => `
local function storable(value, depth)
  local kind = type(value)
  if kind == 'string' or kind == 'number' then return value end
  if kind == 'boolean' then ${mayUseResp3 ? 'error()' : 'return value'} end
  if kind ~= 'table' then return false end
  if depth == 0 then error() end
  local copy = {}
  for name, each in next, value do copy[name] = storable(each, depth - 1) end
  return copy
end`

/**
 * Wraps a script of the application, so that it stores its reply. The source keeps its line numbers, and a failure gets the
 * text that the server would have given it, in the format of Redis 6.2, of later versions, or of Valkey 9.1.
 */
export const wrap = (source: string, sha: string): Lua => {
  const shebang = /^#!.*\n/.exec(source)?.[0] ?? ''
  return luaOf(`${shebang}local run = function(...) ${source.slice(shebang.length)}
end${CHECK}
for i = #ARGV, #ARGV - 5, -1 do ARGV[i] = nil end${MARK}${storable(source.includes('setresp'))}
local hasRun, reply = xpcall(run, __redis__err__handler)
if not hasRun then
  if type(reply) ~= 'table' then reply = 'ERR Error running script (call to f_${sha}): ' .. tostring(reply)
  elseif reply.line then
    local name = (rawget(redis, 'VALKEY_VERSION_NUM') or 0) >= 0x090100 and '' or '${sha}, '
    reply = tostring(reply.err) .. ' script: ' .. name .. 'on ' .. reply.source .. ':' .. reply.line .. '.'
  else reply = tostring(reply.err) end
  reply = {err = reply}
end
${source.includes('set_repl') ? 'redis.set_repl(redis.REPL_ALL)' : ''}
local database = option:match('db=(%d+)')
if database then redis.pcall('select', database) end
local isStorable, stored = pcall(storable, reply, 14)
return {mark(isStorable and {stored} or {}), reply}`)
}
