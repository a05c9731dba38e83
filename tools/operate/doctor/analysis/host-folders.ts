/** Folders that are emptied at reboot or by a cleanup job. */
export const temporaryFolderPattern = /^(\/tmp|\/var\/tmp|\/dev\/shm|\/run|\/var\/run)(?:\/|$)/;
