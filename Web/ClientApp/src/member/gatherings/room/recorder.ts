/** Kept apart from the recorder itself, which is loaded only when somebody records. */
export const canRecord = () => typeof MediaRecorder !== 'undefined' && !!navigator.mediaDevices?.getUserMedia
