require('../require.js')
