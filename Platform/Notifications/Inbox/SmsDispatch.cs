using Microsoft.Extensions.Options;

namespace Platform.Notifications;

/// <summary>Sends the lines whose SMS is due, within the day's budget.</summary>
public sealed class SmsDispatch(
    HubDatabase database,
    Sms sms,
    ChannelHealth health,
    DueLines queue,
    MessageCards cards,
    IOptions<InboxOptions> hub,
    TimeProvider clock
) : IFeature
{
    private const int Beside = 16;
    private static readonly TimeSpan Again = TimeSpan.FromMinutes(1);

    /// <summary>What may still be sent is counted, and noted as sent, by one at a time.</summary>
    private static readonly SemaphoreSlim Budget = new(1);

    /// <summary>An SMS goes out at most once: these lines have no further turn, whatever becomes of it.</summary>
    internal async Task Send(List<DueLine> lines, DateTimeOffset now)
    {
        if (lines.Count == 0)
        {
            return;
        }

        var phones = (
            await database.Query<ChannelAddress>(
                $"""
                select {DeliveryChannel.Sms} as channel, phone as address, id as member from member
                where id in {lines.Select(static line => line.Member).Distinct().ToArray()} and phone is not null
                """
            )
        ).ToDictionary(
            static contact => contact.Member,
            static contact => Sms.Read(contact.Address),
            StringComparer.Ordinal
        );
        DueMessage[] letters;
        await Budget.WaitAsync();
        try
        {
            // Two people on the roster may share a phone number. It gets each message only once.
            var had = (
                await database.Query<(string Event, string Phone)>(
                    $"""
                    select r.event, m.phone from reach r join member m on m.id = r.member
                    where r.at >= {lines.Min(static line => line.At)} and r.channel = {DeliveryChannel.Sms}
                        and r.outcome in ('Sent', 'Unknown')
                        and r.event in {lines.Select(static line => line.Event).Distinct().ToArray()}
                    """
                )
            ).Select(static it => (it.Event, Sms.Read(it.Phone))).ToHashSet();
            var people = lines
                .GroupBy(static line => line.Member)
                .Where(person => phones.GetValueOrDefault(person.Key) is not null)
                .GroupBy(person => (person.First().Event, phones[person.Key]))
                .ToLookup(
                    alike => had.Contains(alike.Key),
                    alike => new DueMessage(
                        cards.Get(alike.First(), isNamed: false),
                        [.. alike.SelectMany(static person => person)],
                        []
                    )
                );
            letters = [.. people[false].Take(await sms.Left())];
            await queue.Attempt([.. letters, .. people[true]], DeliveryChannel.Sms, now);
            await queue.Settle(people[true], DeliveryChannel.Sms, now, Outcome.Sent);
        }
        finally
        {
            Budget.Release();
        }

        await Parallel.ForEachAsync(
            letters,
            new ParallelOptions { MaxDegreeOfParallelism = Beside },
            async (letter, _) =>
            {
                var line = letter.Lines[0];
                var (outcome, error) = await sms.SendUnlessPaused(
                    $"{line.Event}/{line.Member}",
                    phones[line.Member]!,
                    SmsText.Summons(cards.TimeOf(line), new Uri(hub.Value.Url, letter.Card.Path))
                );
                await queue.Settle([letter], DeliveryChannel.Sms, now, outcome ?? Outcome.Away);
                if (outcome is null)
                {
                    // It was not sent, so it may go out later.
                    await queue.Next(letter.Lines, clock.Now() + Again);
                }

                await health.Note(
                    DeliveryChannel.Sms,
                    1,
                    outcome == Outcome.Sent || error?.Kind == ProviderErrorKind.Individual ? 0 : 1,
                    error?.Code
                );
            }
        );
    }
}
