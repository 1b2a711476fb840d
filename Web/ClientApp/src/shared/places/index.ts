/** What `shell/sitemap.ts` loads at the first page that needs it. */
export { locate, offered } from './locate'
export { overseesBranches } from './audiences'
export { isOwnMeeting, withoutBranchesBelow } from './ownMeetings'
export { MEMBER_PLACES } from './memberPlaces'
export { default as PlaceHeader } from './PlaceHeader.vue'
export { default as OfficePlaces } from './OfficePlaces.vue'
