<script setup lang="ts">
import { clockOfMinutes } from '@/later/services/minutes'
import { get } from '@/shared/api/http'
import { useReader } from '@/shared/reading/useReader'

/** Where one can also ask in person. */
const { data } = useReader(async () => (await get('/api/me/centre')).centre)
</script>

<template>
  <section v-if="data" class="card" data-testid="ask-centre">
    <h2>{{ $t('ask.centre.title') }}</h2>
    <RouterLink :to="`/activities/venues/${data.id}`" class="link">{{ data.name }}</RouterLink>
    <p>{{ data.address }}</p>
    <p class="quiet">
      {{
        $t(data.daysOff ? 'ask.centre.daily' : 'ask.centre.working', {
          from: clockOfMinutes(data.opens),
          to: clockOfMinutes(data.closes),
        })
      }}
    </p>
    <a v-if="data.phone" :href="`tel:${data.phone.replace(/[^\d+]/g, '')}`" class="link">{{ data.phone }}</a>
  </section>
</template>
