<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { casePath } from '@/member/cases/api'
import { get, post } from '@/shared/api/http'
import type { Peer, PeersView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import CardSheet from './CardSheet.vue'
import CardText from './CardText.vue'

/** 书记找书记: the reader's own card, and the others in the order in which they may help. */
const router = useRouter()
const list = usePaged<Peer, PeersView>((q, after) => get('/api/peers', { q, after }))
const view = list.first
const editing = ref(false)
const asking = ref<Peer>()
const form = reactive({ subject: '', text: '' })

async function ask() {
  const { id } = await post('/api/joint-cases', { member: asking.value!.member, ...form })
  await router.push(casePath(id))
}
</script>

<template>
  <ListPage
    :lead="$t('peers.lead')"
    :list="list"
    :empty="$t(view?.card ? 'peers.none' : 'peers.cardFirst')"
    :search="view?.card && $t('peers.search')"
    :more="$t('cases.desk.more')"
  >
    <template #filters>
      <section v-if="view?.card" class="card stack" data-testid="peer-own">
        <div class="spread">
          <h2>{{ $t('peers.card') }}</h2>
          <button type="button" class="button slim" data-testid="peer-edit" @click="editing = true">
            {{ $t('peers.change') }}
          </button>
        </div>
        <CardText :card="view.card" />
      </section>
      <button
        v-else-if="view"
        type="button"
        class="button primary"
        data-testid="peer-edit"
        @click="editing = true"
      >
        {{ $t('peers.fill') }}
      </button>
    </template>
    <template #default="{ items }">
      <ul class="list card">
        <li v-for="it in items" :key="it.member" class="stack" data-testid="peer">
          <div class="spread">
            <div>
              <b><PersonName :of="it" /></b>
              <p class="small quiet">
                {{ it.nodeName }}{{ it.inCluster ? ` · ${$t('peers.inCluster')}` : '' }}
              </p>
            </div>
            <button type="button" class="button slim" data-testid="peer-ask" @click="asking = it">
              {{ $t('peers.ask') }}
            </button>
          </div>
          <CardText :card="it.card" :matches="it.matches" />
        </li>
      </ul>
    </template>
    <template #below>
      <p v-if="view?.joint" class="small quiet" data-testid="peer-totals">
        {{ $t('peers.joint', { n: view.joint }) }}
        {{ view.helpful ? $t('peers.helpful', { n: view.helpful }) : '' }}
      </p>
      <RouterLink to="/me/requests" class="link">{{ $t('peers.cases') }}</RouterLink>
      <CardSheet v-if="editing" :view="view!" @saved="list.load" @close="editing = false" />
      <FormSheet
        v-if="asking"
        :title="$t('peers.askWho', { name: nameOf(asking) })"
        :confirm="$t('cases.send')"
        testid="peer-send"
        :run="ask"
        @close="asking = undefined"
      >
        <Field
          v-model="form.subject"
          :label="$t('peers.subject')"
          limit="RequestPeerHelp.subject"
          testid="peer-subject"
        />
        <Field
          v-model="form.text"
          :label="$t('peers.text')"
          limit="RequestPeerHelp.text"
          optional
          :hint="$t('cases.readers.two')"
          testid="peer-text"
        />
      </FormSheet>
    </template>
  </ListPage>
</template>
