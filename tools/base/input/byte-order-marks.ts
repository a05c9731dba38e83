/** Byte-order marks as they appear when RocketMQ decodes a file as Latin-1. */
export const utf8ByteOrderMark = 'ï»¿';
export const utf16ByteOrderMarkPattern = /^(ÿþ|þÿ)/;
