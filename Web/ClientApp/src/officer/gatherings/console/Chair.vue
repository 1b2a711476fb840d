<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Officiants from '@/member/gatherings/agenda/Officiants.vue'
import Gaps from '@/officer/gatherings/summon/Gaps.vue'
import { useCommand } from '@/shared/forms/useCommand'
import RolesSheet from './RolesSheet.vue'
import type { ConsoleView } from './useConsole'

/** Who chairs and records, and the way to take over from a chair who is gone. */
const props = defineProps<{ view: ConsoleView }>()
const { id, brief, proceedings, chairing, chairs, room, load } = props.view
const choosing = ref(false)
const standsBy = computed(() => chairing.value?.chairs.some((it) => it.member === room.me))
const {
  busy,
  refusal,
  submit: takeOver,
} = useCommand(() => post('/api/gatherings/{id}/chair', {}, { id }).then(load))
</script>

<template>
  <div class="spread">
    <Officiants :proceedings="proceedings" :summoner="brief?.summoner ?? ''" />
    <button
      v-if="chairs"
      type="button"
      class="button bare slim"
      data-testid="chair-roles"
      @click="choosing = true"
    >
      {{ $t('console.roles.assign') }}
    </button>
    <button
      v-else-if="standsBy"
      type="button"
      class="button slim"
      :aria-busy="busy"
      data-testid="chair-take"
      @click="takeOver"
    >
      {{ $t('console.roles.takeOver') }}
    </button>
  </div>
  <RefusalNote :refusal="refusal" />
  <Gaps v-if="chairing" :gaps="chairing.gaps" />
  <RolesSheet v-if="choosing" :view="view" @close="choosing = false" />
</template>

<style scoped>
.button {
  flex: none;
}
</style>
