<script setup lang="ts">
import { post } from '@/shared/api/http'
import type { GridCentre, StandIn } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommands } from '@/shared/forms/useCommand'
import { inNameOrder, nameOf } from '@/shared/pages/people'

/** Who else may call this organisation's meetings. A change is saved at once and holds for later meetings too. */
const props = defineProps<{ node: string; standIns?: StandIn[]; centre?: GridCentre }>()
const emit = defineEmits<{ changed: [] }>()
const { act, fault: refusal } = useCommands(async () => emit('changed'))

const name = ({ member, named }: StandIn) =>
  act(() => post('/api/nodes/{id}/stand-ins', { member, named: !named }, { id: props.node }))
const nameCentre = (unit: string) =>
  act(() => post('/api/nodes/{id}/centre', { unit: unit || undefined }, { id: props.node }))
</script>

<template>
  <div v-if="standIns?.length" class="field" role="group" :aria-label="$t('summon.standIns')">
    <span>{{ $t('summon.standIns') }}</span>
    <div class="row">
      <button
        v-for="it in inNameOrder(standIns ?? [])"
        :key="it.member"
        type="button"
        class="button slim"
        :aria-pressed="it.named"
        data-testid="summon-stand-in"
        @click="name(it)"
      >
        <Icon v-if="it.named" name="check" />{{ nameOf(it) }}
      </button>
    </div>
    <p class="tiny quiet">{{ $t('summon.standInsNote') }}</p>
  </div>
  <Field
    v-if="centre"
    :model-value="centre.unit ?? ''"
    :label="$t('summon.centre')"
    :hint="$t('summon.centreNote')"
    optional
    @update:model-value="nameCentre($event!)"
  >
    <option value="">{{ $t('summon.unnamed') }}</option>
    <option v-for="it in centre.units" :key="it.id" :value="it.id">{{ it.name }}</option>
  </Field>
  <RefusalNote :refusal="refusal" />
</template>
