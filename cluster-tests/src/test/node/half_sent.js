'use strict';

const { text } = require('node:stream/consumers');

// Says that half is sent, and waits for the end of the input, so that several clients meet one fault.
async function reportHalfSent() {
  console.log(JSON.stringify({ event: 'half_sent' }));
  await text(process.stdin);
}

module.exports = { reportHalfSent };
