<script setup lang="ts">
import { ref } from 'vue'
import { del, post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommands } from '@/shared/forms/useCommand'
import { sharedOrigin } from '@/shared/pages/https'
import { useGet } from '@/shared/reading/useGet'

/** Pairs the hall's screens with a meeting, and takes a pinned message off them. */
const props = defineProps<{ gathering: string }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const id = props.gathering
const { data, load } = useGet('/api/gatherings/{id}/screens', () => ({ id }))
const { act, fault } = useCommands(load)
const code = ref('')

async function pair() {
  await post('/api/gatherings/{id}/screens', { code: code.value }, { id })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('hall.pair.title')"
    :confirm="t('hall.tools.pair')"
    :cancel="t('act.close')"
    testid="hall-pair"
    :fault="fault"
    :run="pair"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('hall.tools.how', { address: `${sharedOrigin()}/hall` }) }}</p>
    <Field v-model="code" :label="t('hall.tools.code')" inputmode="numeric" testid="hall-pair-code" />
    <p v-if="data?.paired" class="spread">
      {{ t('hall.tools.paired', { n: data.paired })
      }}<button
        type="button"
        class="button slim"
        @click="act(() => del('/api/gatherings/{id}/screens', { id }))"
      >
        {{ t('hall.tools.unpair') }}
      </button>
    </p>
    <p v-if="data?.pinned" class="spread">
      {{ data.pinned
      }}<button
        type="button"
        class="button slim"
        data-testid="hall-unpin"
        @click="act(() => post('/api/gatherings/{id}/pin', {}, { id }))"
      >
        {{ t('hall.tools.unpin') }}
      </button>
    </p>
    <p class="small quiet">{{ t('hall.tools.echo') }}</p>
    <p>
      <a class="link" :href="`/hall/${id}`" target="_blank" data-testid="hall-here">{{
        t('hall.tools.here')
      }}</a>
    </p>
  </FormSheet>
</template>
