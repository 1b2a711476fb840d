<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** The key counts as saved once an operator has pasted a copy that matches. The console never shows it. */
defineProps<{ saved: boolean; isSetting: boolean }>()
const emit = defineEmits<{ confirmed: [] }>()
const { t } = useFormat()
const asking = ref(false)
const matched = ref(false)
const secret = ref('')
function close(): void {
  asking.value = false
  secret.value = ''
}
async function compare(): Promise<void> {
  matched.value = false
  await post('/api/admin/backups/key', { secret: secret.value })
  matched.value = true
  close()
  emit('confirmed')
}
</script>

<template>
  <section class="card stack" data-testid="backup-key">
    <h2 class="spread">
      {{ t('backups.keyTitle') }}
      <span class="tag" :class="saved ? 'pine' : 'ochre'">{{
        t(saved ? 'backups.keySaved' : 'backups.keyUnsaved')
      }}</span>
    </h2>
    <p>{{ t(isSetting ? 'backups.keySetting' : 'backups.key') }}</p>
    <p v-if="matched" role="status">{{ t('backups.keyMatches') }}</p>
    <p>
      <button type="button" class="button" :class="{ primary: !saved }" @click="asking = true">
        {{ t('backups.keyCompare') }}
      </button>
    </p>
    <FormSheet
      v-if="asking"
      :title="t('backups.keyCompare')"
      :confirm="t('backups.compare')"
      testid="backup-key-compare"
      :run="compare"
      @close="close"
    >
      <Field v-model="secret" :label="t('backups.keyPaste')" type="password" autocapitalize="off" />
    </FormSheet>
  </section>
</template>
