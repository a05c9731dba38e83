/** Folders that are emptied at reboot or by a cleanup job. */
export const temporaryFolder = /^(\/tmp|\/var\/tmp|\/dev\/shm|\/run|\/var\/run)(?:\/|$)/;
