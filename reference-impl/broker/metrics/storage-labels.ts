export const storageLabels = {
  names: ['storage_type', 'storage_medium'],
  values: ['local', 'disk'],
  labels: { storage_type: 'local', storage_medium: 'disk' },
} as const;
