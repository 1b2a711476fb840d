<script setup lang="ts">
import { ref } from 'vue'
import { sayIfSecretLost } from '@/member/organisation/programs/lostSecret'
import { del, post } from '@/shared/api/http'
import type { Webhook } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** Programs that are told what happens. What signs the calls is shown once. */
defineProps<{ webhooks: Webhook[] }>()
const emit = defineEmits<{ change: [] }>()
const { t, count, dayClock } = useFormat()
const adding = ref(false)
const url = ref('')
const secret = ref('')
async function add() {
  secret.value = (await post('/api/admin/webhooks', { url: url.value.trim() }).catch(sayIfSecretLost)).secret
  close()
}
function close() {
  adding.value = false
  emit('change')
}
const chosen = ref<() => Promise<unknown>>()
const { refusal, submit } = useCommand(async () => {
  await chosen.value!()
  emit('change')
})
function run(it: () => Promise<unknown>) {
  chosen.value = it
  return submit()
}
</script>

<template>
  <section class="card stack">
    <h2>{{ t('tokens.webhooks') }}</h2>
    <p class="small quiet">{{ t('tokens.webhooksLine') }}</p>
    <ul v-if="webhooks.length" class="list">
      <li v-for="it in webhooks" :key="it.id" class="stack" data-testid="webhook">
        <span class="url">{{ it.url }}</span>
        <p v-if="it.why" class="small late">
          {{ /^\d/.test(it.why) ? t('tokens.status', { status: it.why }) : t(`tokens.why.${it.why}`) }}
          {{ it.nextAt && !it.pausedAt ? t('tokens.again', { at: dayClock(it.nextAt) }) : '' }}
        </p>
        <div class="spread">
          <span class="small quiet">{{
            it.pausedAt
              ? t('tokens.paused', { at: dayClock(it.pausedAt) })
              : t('tokens.waiting', { n: count(it.waiting) })
          }}</span>
          <span class="row">
            <button
              v-if="it.pausedAt"
              type="button"
              class="button slim"
              @click="run(() => post('/api/admin/webhooks/{id}/resume', {}, { id: it.id }))"
            >
              {{ t('tokens.resume') }}
            </button>
            <button
              type="button"
              class="button slim"
              @click="run(() => del('/api/admin/webhooks/{id}', { id: it.id }))"
            >
              {{ t('tokens.remove') }}
            </button>
          </span>
        </div>
      </li>
    </ul>
    <p v-if="secret" role="status">
      {{ t('tokens.secret') }} <code data-testid="webhook-secret">{{ secret }}</code>
    </p>
    <RefusalNote :refusal="refusal" />
    <button type="button" class="button" data-testid="webhook-add" @click="adding = true">
      {{ t('tokens.add') }}
    </button>
    <FormSheet
      v-if="adding"
      :title="t('tokens.add')"
      :confirm="t('tokens.addNow')"
      testid="webhook-send"
      :run="add"
      @close="close"
    >
      <Field v-model="url" :label="t('tokens.url')" type="url" placeholder="https://" testid="webhook-url" />
    </FormSheet>
  </section>
</template>

<style scoped>
.late {
  color: var(--ochre);
}
.url,
code {
  overflow-wrap: anywhere;
}
</style>
