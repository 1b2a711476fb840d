<script setup lang="ts">
import { ref } from 'vue'
import { endDevice, readDevices } from '@/shared/api/session'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'

const { t, dayClock } = useFormat()
const session = useSession()
const asking = ref<'here' | 'everywhere'>()

const { data: devices, load } = useReader(readDevices)
const { act: guarded, fault: refusal } = useCommands(load)
</script>

<template>
  <section class="card stack">
    <h2>{{ t('me.devices') }}</h2>
    <RefusalNote :refusal="refusal" />
    <ul class="list">
      <li v-for="device in devices" :key="device.id" class="spread" data-testid="me-device">
        <div>
          <p>{{ device.device || t('me.unnamed') }}</p>
          <p class="small quiet">{{ t('me.seen', { t: dayClock(device.seenAt) }) }}</p>
        </div>
        <span v-if="device.current" class="tag pine">{{ t('me.thisDevice') }}</span>
        <button v-else type="button" class="button slim" @click="guarded(() => endDevice(device.id))">
          {{ t('me.endDevice') }}
        </button>
      </li>
    </ul>
    <button type="button" class="button wide" data-testid="sign-out" @click="asking = 'here'">
      {{ t('me.signOut') }}
    </button>
    <button
      type="button"
      class="button wide"
      data-testid="sign-out-everywhere"
      @click="asking = 'everywhere'"
    >
      {{ t('me.everywhere') }}
    </button>
    <ConfirmSheet
      v-if="asking"
      :title="t(asking === 'here' ? 'me.signOut' : 'me.everywhere')"
      :text="t(asking === 'here' ? 'me.signOutAsk' : 'me.everywhereAsk')"
      :confirm="t(asking === 'here' ? 'me.signOut' : 'me.everywhere')"
      :run="() => session.signOut(asking === 'everywhere')"
      @close="asking = undefined"
    />
  </section>
</template>
