<script setup lang="ts">
import { computed } from 'vue'
import { post } from '@/shared/api/http'
import type { SettingView } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { about, isLocked, shown } from './settings'

const props = defineProps<{ setting: SettingView }>()
const emit = defineEmits<{ change: [] }>()
const { t, dayClock } = useFormat()
const words = computed(() => about(props.setting.key))
const past = (value: string) => (value ? shown(props.setting, value) : t('settings.sources.default'))
const { busy, refusal, submit } = useCommand(async () => {
  await post('/api/admin/settings/undo', { save: props.setting.history[0]!.save }).finally(() =>
    emit('change'),
  )
})
</script>

<template>
  <li class="setting" :data-testid="`setting-${setting.key}`">
    <div class="spread">
      <span>{{ words.title }}</span>
      <strong data-testid="setting-value">{{ shown(setting, setting.value) }}</strong>
    </div>
    <p class="row small quiet">
      <code>{{ setting.key }}</code>
      <span class="tag" :class="{ pine: setting.source === 'console' }">{{
        t(`settings.sources.${setting.source}`)
      }}</span>
      <span v-if="setting.awaitsRestart" class="tag ochre">{{ t('settings.waits') }}</span>
      <span v-else-if="setting.applies !== 'atOnce'" class="tag">{{ t('settings.restart') }}</span>
      <span v-if="setting.source !== 'default'">{{
        t('settings.default', { value: shown(setting, setting.default) })
      }}</span>
      <span v-if="isLocked(setting)">{{
        setting.place ? t('settings.lockedBy', { place: setting.place }) : t('settings.onServer')
      }}</span>
    </p>
    <p v-if="words.danger" class="small">{{ t('settings.danger', { text: words.danger }) }}</p>
    <ol v-if="setting.history.length" class="small quiet" :aria-label="t('settings.history')">
      <li v-for="(it, nth) in setting.history" :key="it.save" class="row">
        <span>{{ dayClock(it.at) }} · {{ it.by }} · {{ past(it.before) }} → {{ past(it.after) }}</span>
        <button
          v-if="nth === 0 && !isLocked(setting)"
          type="button"
          class="button slim"
          :aria-busy="busy"
          data-testid="setting-undo"
          @click="submit"
        >
          {{ t('settings.undo') }}<span class="sr-only"> {{ words.title }}</span>
        </button>
      </li>
    </ol>
    <RefusalNote :refusal="refusal" />
  </li>
</template>

<style scoped>
.setting {
  display: grid;
  gap: 4px;
  padding-block: 12px;
  overflow-wrap: anywhere;
}
</style>
