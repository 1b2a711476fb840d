<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { post } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useReader } from '@/shared/reading/useReader'
import FirstPassword from './FirstPassword.vue'
import { useClaim } from './useClaim'
import Welcome from './Welcome.vue'

/** The code from the group chat: name, phone and a password, then the wait for an officer. */
const route = useRoute()
const code = computed(() => route.hash.slice(1))
const { data: inviting, refusal: dead } = useReader(() => post('/api/join/group', { code: code.value }), {
  key: () => code.value,
})
const { claim, make, forget } = useClaim()
const name = ref('')
const phone = ref('')
const password = ref('')
const { busy, refusal, submit } = useCommand(() =>
  make({ code: code.value, name: name.value, phone: phone.value, password: password.value }),
)
</script>

<template>
  <Welcome :title="$t(claim ? `join.claim.${claim.state}` : 'join.title')" :line="inviting?.organisation">
    <template v-if="claim?.state === 'refused'">
      <p data-testid="claim-refused">{{ $t('join.claim.refusedLine') }}</p>
      <button type="button" class="button wide" @click="forget">{{ $t('join.claim.again') }}</button>
    </template>
    <div v-else-if="claim" class="card stack" role="status" data-testid="claim-waiting">
      <p class="digits">
        <span class="small quiet">{{ $t('join.claim.digits') }}</span
        ><b data-testid="claim-digits">{{ claim.digits }}</b>
      </p>
      <p>{{ $t('join.claim.tell') }}</p>
      <p class="small quiet">{{ $t('join.claim.later') }}</p>
    </div>
    <RefusalNote v-else-if="dead" :refusal="dead" />
    <Loading v-else-if="!inviting" :rows="5" />
    <form v-else class="stack" @submit.prevent="submit">
      <Field
        v-model="name"
        :label="$t('join.name')"
        limit="ClaimRequest.name"
        autocomplete="name"
        testid="claim-name"
      />
      <Field
        v-model="phone"
        :label="$t('join.phone')"
        type="tel"
        autocomplete="username"
        testid="claim-phone"
      />
      <FirstPassword v-model="password" />
      <RefusalNote :refusal="refusal" />
      <button class="button primary wide" :aria-busy="busy" data-testid="claim-submit">
        {{ $t('join.claim.submit') }}
      </button>
    </form>
  </Welcome>
</template>

<style scoped>
.digits {
  display: grid;
  text-align: center;
}
.digits b {
  font-size: 2.25rem;
  line-height: 1.2;
  letter-spacing: 0.1em;
}
</style>
