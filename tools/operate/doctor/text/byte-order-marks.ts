/** Byte-order marks as they appear when RocketMQ decodes a file as Latin-1. */
export const utf8Mark = 'ï»¿';
export const utf16Mark = /^(ÿþ|þÿ)/;
