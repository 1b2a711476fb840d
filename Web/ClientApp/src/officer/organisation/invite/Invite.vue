<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import OwnNumber from '@/public/organisation/join/OwnNumber.vue'
import { get } from '@/shared/api/http'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import PageTitle from '@/shared/pages/PageTitle.vue'
import AddressNote from './AddressNote.vue'
import ClaimList from './ClaimList.vue'
import GroupCodeSheet from './GroupCodeSheet.vue'
import SetupSteps from './SetupSteps.vue'
import Slips from './Slips.vue'
import { useJoining } from './useJoining'

/** Both ways of inviting, who waits, and how far each branch below has got. Also the last step of a set-up. */
const { t, count } = useFormat()
const route = useRoute()
const session = useSession()
const node = computed(() => String(route.query.node ?? session.keeps ?? session.me?.branch))
const { data: joining, refusal, load } = useJoining(() => node.value)
const invitees = useReader(
  async () => ({
    node: node.value,
    ...(await get('/api/nodes/{id}/invitees', { id: node.value })),
  }),
  { key: () => node.value },
)
const sharing = ref(false)
const fault = computed(() => refusal.value ?? invitees.refusal.value)
const retry = () => Promise.all([load(), invitees.load()])
</script>

<template>
  <div class="page narrow stack invite">
    <SetupSteps v-if="route.query.setup" :at="3" />
    <header>
      <PageTitle />
      <p v-if="joining" class="quiet" data-testid="invite-turnout">
        {{
          t('invite.turnout', {
            name: joining.turnout.name,
            joined: count(joining.turnout.joined),
            people: count(joining.turnout.people),
          })
        }}
      </p>
      <RouterLink v-if="session.keeps && node !== session.keeps" class="link small" to="/org/invite">{{
        t('invite.back')
      }}</RouterLink>
    </header>
    <OwnNumber v-if="route.query.setup === 'number' && session.me" :number="session.me.number" />
    <StateBlock v-if="fault" :refusal="fault" retry @retry="retry" />
    <Loading v-else-if="joining?.turnout.node !== node || invitees.data.value?.node !== node" :rows="8" />
    <template v-else>
      <AddressNote :address="joining.address" />
      <ClaimList
        v-if="joining.claims.length"
        :node="node"
        :name="joining.turnout.name"
        :claims="joining.claims"
        @changed="retry"
      />
      <section class="card stack">
        <h2>{{ t('invite.group.title') }}</h2>
        <p class="quiet">{{ t('invite.group.line') }}</p>
        <div class="row">
          <button type="button" class="button primary" data-testid="invite-group" @click="sharing = true">
            {{ t('invite.group.open') }}
          </button>
          <RouterLink v-if="route.query.setup" class="button soft" to="/" data-testid="invite-finish">{{
            t('invite.finish')
          }}</RouterLink>
        </div>
      </section>
      <Slips
        :key="node"
        :node="node"
        :invitees="invitees.data.value"
        :origin="joining.address.origin"
        @changed="invitees.load"
      />
      <section v-if="invitees.data.value.below.length" class="card stack" data-testid="invite-below">
        <h2>{{ t('invite.below') }}</h2>
        <ul>
          <li v-for="it in invitees.data.value.below" :key="it.node">
            <RouterLink class="spread" :to="`/org/invite?node=${it.node}`">
              <span class="link">{{ it.name }}</span>
              <span class="small quiet figure">{{
                t('invite.joined', { joined: count(it.joined), people: count(it.people) })
              }}</span>
            </RouterLink>
          </li>
        </ul>
      </section>
      <GroupCodeSheet v-if="sharing" :joining="joining" @close="sharing = false" />
    </template>
  </div>
</template>

<style scoped>
li a {
  min-height: 2.75rem;
  border-top: 1px solid var(--line);
  text-decoration: none;
}
.figure {
  font-weight: 400;
}
</style>
