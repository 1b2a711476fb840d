<script setup lang="ts">
import { post } from '@/shared/api/http'
import type { PartView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Pending from '@/shared/pages/Pending.vue'
import Toggle from '@/shared/pages/Toggle.vue'
import { useGet } from '@/shared/reading/useGet'
import { useDesk } from '@/shared/stores/desk'
import { useSession } from '@/shared/stores/session'

/** The optional parts, each with what it is for and its switch. */
const session = useSession()
const desk = useDesk()
const { data, refusal, load } = useGet('/api/parts')
let chosen: PartView
const switching = useCommand(async () => {
  await post('/api/parts', { part: chosen.part, on: !chosen.on })
  await Promise.all([load(), session.load(), desk.load()])
})

function turn(part: PartView) {
  if (switching.busy.value) return
  chosen = part
  void switching.submit()
}
const lacksBase = (it: PartView) => !!it.needs && !session.has(it.needs)
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <p class="quiet">{{ $t('parts.lead') }}</p>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <p v-if="!data.maySwitch">{{ $t('parts.above', { name: session.me?.nodePath[0]?.name }) }}</p>
      <RefusalNote :refusal="switching.refusal.value" />
      <ul class="card list">
        <li v-for="it in data.parts" :key="it.part" class="spread">
          <div>
            <b :id="`part-${it.part}`">{{ $t(`parts.${it.part}.name`) }}</b>
            <p class="small quiet">
              {{ $t(`parts.${it.part}.line`) }}
              <template v-if="lacksBase(it)">{{
                $t('parts.needs', { name: $t(`parts.${it.needs}.name`) })
              }}</template>
            </p>
          </div>
          <Toggle
            :on="it.on"
            :aria-busy="switching.busy.value"
            :disabled="!data.maySwitch || lacksBase(it)"
            :aria-labelledby="`part-${it.part}`"
            :data-testid="`part-${it.part}`"
            @turn="turn(it)"
          />
        </li>
      </ul>
      <p class="small quiet">{{ $t('parts.always') }}</p>
    </template>
  </div>
</template>
