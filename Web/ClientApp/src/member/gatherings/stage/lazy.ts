import { defineAsyncComponent } from 'vue'
import { withWords } from '@/shared/i18n'

/** A gathering without slides, groups or a recording loads none of this. */
const STAGE = ['stage', 'voice']
const GROUPS = ['groups', 'voice']
const RoomStage = defineAsyncComponent(() => withWords(STAGE, import('./RoomStage.vue')))
const GroupRoom = defineAsyncComponent(() => withWords(GROUPS, import('../groups/GroupRoom.vue')))
const GroupsOut = defineAsyncComponent(() => withWords(GROUPS, import('../groups/GroupsOut.vue')))
const UnsentInGroups = defineAsyncComponent(() => import('../groups/UnsentInGroups.vue'))

export { GroupRoom, GroupsOut, RoomStage, UnsentInGroups }
