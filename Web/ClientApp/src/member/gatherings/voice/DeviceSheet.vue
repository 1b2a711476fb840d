<script setup lang="ts">
import { computed } from 'vue'
import {
  chooseDevice,
  devicesOf,
  preferredDevice,
  readDevices,
  systemDevice,
  type DeviceKind,
} from '@/member/gatherings/sound/devices'
import Sheet from '@/shared/components/Sheet.vue'
import Field from '@/shared/forms/Field.vue'
import { useI18n } from '@/shared/i18n'
import { canChooseLoudspeaker, isLoudspeakerRefused } from './loudspeaker'
import MicrophoneTest from './MicrophoneTest.vue'

/** Chooses the microphone and the loudspeaker, and tries them while nobody else hears it. */
defineProps<{ isOnAir: boolean }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const CHOOSABLE: DeviceKind[] = canChooseLoudspeaker() ? ['audioinput', 'audiooutput'] : ['audioinput']
const kinds = computed(() => CHOOSABLE.filter((it) => devicesOf(it).length))
void readDevices()

function systemName(kind: DeviceKind): string {
  const name = devicesOf(kind).find((it) => it.groupId === systemDevice(kind)?.groupId)?.label
  return name ? t('voice.devices.systemNamed', { name }) : t('voice.devices.system')
}
</script>

<template>
  <Sheet :title="t('voice.devices.title')" @close="emit('close')">
    <Field
      v-for="kind in kinds"
      :key="kind"
      :model-value="preferredDevice(kind)?.deviceId ?? ''"
      :label="t(`voice.devices.${kind}`)"
      optional
      :testid="`device-${kind}`"
      @update:model-value="chooseDevice(kind, $event!)"
    >
      <option value="">{{ systemName(kind) }}</option>
      <option v-for="it in devicesOf(kind)" :key="it.deviceId" :value="it.deviceId">{{ it.label }}</option>
    </Field>
    <p v-if="isLoudspeakerRefused" class="small fault" role="alert">{{ t('voice.hints.loudspeaker') }}</p>
    <p class="small quiet">
      <template v-if="!kinds.length">{{ t('voice.devices.unnamed') }}</template>
      <template v-else-if="!kinds.includes('audiooutput')">{{ t('voice.devices.bySystem') }}</template>
      <template v-else>{{ t('voice.devices.kept') }}</template>
    </p>
    <MicrophoneTest v-if="!isOnAir" />
    <button type="button" class="button" data-testid="devices-close" @click="emit('close')">
      {{ t('act.close') }}
    </button>
  </Sheet>
</template>
