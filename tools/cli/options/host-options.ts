// The options that assign configuration files to hosts, which are the same in every command.

export const hostOption = [
  '--host <file=host...>',
  'host or pod on which the file is used, if no address in the file identifies it',
] as const;

export const hostsByFolderOption = [
  '--hosts-by-folder',
  'the files of each host are in or below a folder with its name',
] as const;
