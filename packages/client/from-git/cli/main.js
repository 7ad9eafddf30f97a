#!/usr/bin/env node
require('../require.js')
