<script setup lang="ts">
import { watch } from 'vue'
import { post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'

/** Tells the holder of a reset account who can confirm it, and asks them. */
const { t } = useFormat()
const session = useSession()
const { data, load } = useGet('/api/me/confirmation')
const { busy, refusal, submit } = useCommand(() => post('/api/me/confirmation', {}).then(() => load()))
useNotice(['me', 'owner-checks'], load)
watch(data, (it) => it && it.confirmers == null && session.load())
</script>

<template>
  <section v-if="data?.confirmers != null" class="card stack small" data-testid="owner-awaiting">
    <p v-if="!data.confirmers">{{ t('account.owner.nobody') }}</p>
    <div v-else class="spread">
      <p role="status">{{ t(data.hasAsked ? 'account.owner.asked' : 'account.owner.own') }}</p>
      <button type="button" class="button slim" :aria-busy="busy" data-testid="owner-ask" @click="submit()">
        {{ t(data.hasAsked ? 'account.owner.askAgain' : 'account.owner.ask') }}
      </button>
    </div>
    <RefusalNote :refusal="refusal" />
  </section>
</template>

<style scoped>
.button {
  flex: none;
}
</style>
