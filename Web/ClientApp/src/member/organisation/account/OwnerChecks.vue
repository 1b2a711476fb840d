<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { OwnerCheck } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { useNotice } from '@/shared/live/useNotice'
import { nameOf } from '@/shared/pages/people'
import { useGet } from '@/shared/reading/useGet'

/** Other members' reset accounts, whose owners the reader can confirm. Shows nothing where there are none. */
const props = defineProps<{
  /** A room offers to take back only what was confirmed in it. */
  inRoom?: boolean
}>()
const { t } = useFormat()
const { data, load } = useGet('/api/owner-checks')
const answered = ref(new Set<string>())
const checks = computed(() =>
  data.value?.filter((it) => !props.inRoom || !it.isConfirmed || answered.value.has(it.id)),
)
const confirming = shallowRef<OwnerCheck>()

async function answer({ id }: OwnerCheck, confirmed: boolean): Promise<void> {
  answered.value.add(id)
  await post('/api/owner-checks/{id}', { confirmed }, { id }).finally(load)
}
const { refusal, submit: takeBack } = useCommand((check: OwnerCheck) => answer(check, false))
useNotice(['owner-checks'], load)
</script>

<template>
  <section v-if="checks?.length" class="card stack" data-testid="owner-checks">
    <div v-for="it in checks" :key="it.id" class="spread small" data-testid="owner-check">
      <p>
        {{
          t(`account.owner.${it.isConfirmed ? 'confirmed' : it.mayConfirm ? 'waits' : 'needsOther'}`, {
            name: nameOf(it),
          })
        }}
      </p>
      <button
        v-if="it.isConfirmed"
        type="button"
        class="button slim"
        data-testid="owner-undo"
        @click="takeBack(it)"
      >
        {{ t('account.owner.undo') }}
      </button>
      <button
        v-else-if="it.mayConfirm"
        type="button"
        class="button slim"
        data-testid="owner-confirm"
        @click="confirming = it"
      >
        {{ t('account.owner.confirm') }}
      </button>
    </div>
    <RefusalNote :refusal="refusal" />
  </section>
  <ConfirmSheet
    v-if="confirming"
    :title="t('account.owner.confirm')"
    :text="t('account.owner.question', { name: nameOf(confirming) })"
    :confirm="t('account.owner.confirm')"
    :run="() => answer(confirming!, true)"
    @close="confirming = undefined"
  />
</template>

<style scoped>
.button {
  flex: none;
}
</style>
