namespace Modules.Dues;

/// <summary>The names are stored.</summary>
public enum StatementState
{
    Matched,
    OnlyProvider,
    OnlyHub,
    Differs,
    Resolved,
}

/// <summary>A payment or a refund, as the provider (<paramref name="Fen"/>) and Hub (<paramref name="Booked"/>) have it.</summary>
[method: ExplicitConstructor]
public sealed record StatementLine(
    string Books,
    string Id,
    PayChannel Channel,
    DateOnly Day,
    long Fen,
    long Fee,
    long Booked,
    StatementState State
);

/// <summary>
/// Matches the providers' daily statements and books the money to the bank. No statement ever sets a member back to
/// unpaid.
/// </summary>
internal sealed class Statements(
    CommandRunner commands,
    HubDatabase database,
    BooksDirectory directory,
    Merchants merchants,
    Orders orders,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>Lines in one commit, so that payments get their turn in between.</summary>
    private const int Some = 2_000;

    /// <summary>Fetches what is outstanding now, and today's lines so far from providers that offer them.</summary>
    public async Task<Refusal?> Fetch(Actor actor, string books) =>
        !(await directory.RightsOf(actor)).Serves(books) ? CommonRefusals.NotFound
        : await CatchUp($"books = {books}", includingToday: true) ? null
        : DuesRefusals.StatementLate;

    internal Task FetchDue(PayChannel channel) =>
        CatchUp(
            $"channel = {channel} and day < {calendar.DateOf(clock.Now())} and next_at <= {clock.Now()}",
            includingToday: false
        );

    /// <summary>
    /// Lines that are stored already are skipped, so this can be cut off and repeated. False: it has to be.
    /// </summary>
    internal async Task<bool> Match(string books, PayChannel channel, DateOnly day, IEnumerable<ProviderLine> statement)
    {
        foreach (var some in statement.DistinctBy(static it => it.Id).Chunk(Some))
        {
            string[] ids = [.. some.Select(static it => it.Id)];
            var seen = (
                await database.Query<StatementLine>(
                    $"select * from statement_line where books = {books} and id in {ids}"
                )
            ).ToDictionary(static it => it.Id, static it => it.State);
            var known = (
                await database.Query<Known>(
                    $"""
                    select id, member, books, channel, paid as fen from dues_order where id in {ids}
                    union all select r.id, o.member, o.books, o.channel, -r.fen from dues_refund r
                        join dues_order o on o.id = r.payment where r.id in {ids}
                        and coalesce(r.state, '') <> 'Repaid' and coalesce(r.code, '') <> {PaymentErrors.RefundClosed.Code}
                    """
                )
            ).ToDictionary(static it => it.Id);
            var (changes, lines, settlement) = (new Changes(), new List<StatementLine>(), Ids.New("v-"));
            var voucher = new Voucher(
                settlement,
                books,
                new[] { day.AddDays(1), calendar.DateOf(clock.Now()) }.Min(),
                $"{day:yyyy-MM-dd} 支付结算"
            );
            foreach (
                var (id, fen, fee) in some.Where(it =>
                    seen.GetValueOrDefault(it.Id, StatementState.OnlyHub) == StatementState.OnlyHub
                )
            )
            {
                if (seen.ContainsKey(id))
                {
                    // An earlier statement lacked it, as happens around midnight. Nothing is left to adjust.
                    changes
                        .Must($"delete from statement_line where books = {books} and id = {id} and state = 'OnlyHub'")
                        .May(
                            $"update fund_entry set state = 'Refused', once = null where subject = {id} and kind = 'Adjust' and state = 'Pending'"
                        );
                }

                var own = known.GetValueOrDefault(id);
                var (booked, state) = (own?.Fen ?? 0, StatementState.Matched);
                if (own is null && fen > 0)
                {
                    (booked, state) = (fen, StatementState.OnlyProvider);
                    var at = calendar.At(day, TimeOnly.MinValue);
                    changes
                        .Must(
                            $"""
                            insert into dues_order (id, member, books, node, channel, fen, bill, state, at, paid,
                                paid_at)
                            values ({id}, '', {books}, {books}, {channel}, 0, '', 'Unmatched', {at}, {fen}, {at})
                            """
                        )
                        .Then(
                            new Voucher($"{id}/held", books, day, "来源不明，待查")
                                .Move(fen, FundAccount.Clearing, FundAccount.HeldForPayer)
                                .Post()
                        );
                }
                else if (own is not null && (own.Books, own.Channel) != (books, channel))
                {
                    booked = 0;
                }
                else if (own is { Fen: 0 })
                {
                    if (
                        (await orders.Query((await orders.Find(id))!, close: false)).State
                            is OrderState.Open
                                or OrderState.Closed
                        && day >= calendar.DateOf(clock.Now()).AddDays(-1)
                    )
                    {
                        // The provider gets a day to confirm its own line before a person has to look.
                        return false;
                    }

                    (booked, state) = ((await orders.Find(id))!.Paid, StatementState.OnlyProvider);
                }

                lines.Add(
                    new StatementLine(
                        books,
                        id,
                        channel,
                        day,
                        fen,
                        fee,
                        booked,
                        booked == fen ? state : StatementState.Differs
                    )
                );
                voucher
                    .Move(fen - fee, FundAccount.Bank, FundAccount.Clearing)
                    .Move(fee, FundAccount.Fees, FundAccount.Clearing);
            }

            if (
                lines.Count > 0
                && await commands.Run(
                    changes
                        .Then(voucher.Post())
                        .Then(HoldFees(settlement, books, lines, known))
                        .Insert(
                            $"statement_line (books, id, channel, day, fen, fee, booked, state)",
                            lines,
                            static it =>
                                $"{it.Books}, {it.Id}, {it.Channel}, {it.Day}, {it.Fen}, {it.Fee}, {it.Booked}, {it.State}"
                        )
                )
                    is not null
            )
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>A fee is a fixed share of a payment, so the fees of a quiet day wait like dues.</summary>
    private Changes HoldFees(string voucher, string books, List<StatementLine> lines, Dictionary<string, Known> known)
    {
        var fees = lines
            .GroupBy(
                it => known.GetValueOrDefault(it.Id)?.Member ?? "",
                static (member, own) => (Member: member, Fen: own.Sum(static it => it.Fee))
            )
            .Where(static it => it.Fen != 0)
            .ToList();
        return fees.Count >= DuesBatches.MinPayers
            ? new Changes()
            : fees.Aggregate(new Changes(), (changes, it) =>
                changes.Then(
                    DuesBatches.Hold(
                        voucher,
                        books,
                        new(books, books, FundSource.Dues, FundAccount.Fees, it.Fen),
                        it.Member,
                        clock.Now()
                    )
                )
            );
    }

    private async Task<bool> CatchUp(Sql which, bool includingToday)
    {
        var (complete, today) = (true, calendar.DateOf(clock.Now()));
        var due = await database.Query<Due>($"select books, channel, day from statement_due where {which}");
        await JobTurn.Each(due, async row =>
        {
            var (books, channel, first) = row;
            var day = first;
            // A merchant that was taken out of the settings sends no more statements.
            while (
                day < today
                && (!merchants.ChannelsOf(books).Contains(channel) || await Fetch(books, channel, day))
                && await commands.Run(Finish(books, channel, day)) is null
            )
            {
                day = day.AddDays(1);
            }

            complete &= day >= today;
            if (includingToday && day == today)
            {
                await Fetch(books, channel, day);
            }

            await commands.Run(
                (await directory.NotifyDesks(await directory.Map(), books)).May(
                    $"update statement_due set next_at = {clock.Now().AddMinutes(10)} where books = {books} and channel = {channel}"
                )
            );
        });

        return complete;
    }

    private async Task<bool> Fetch(string books, PayChannel channel, DateOnly day) =>
        await merchants.Call(books, channel, Purpose.Statement, provider => provider.Statement(day))
            is ({ } statement, _)
        && await Match(books, channel, day, statement);

    /// <summary>What Hub has for the day and the statement lacks goes to a person.</summary>
    private Changes Finish(string books, PayChannel channel, DateOnly day) =>
        new Changes()
            .May(
                $"update statement_due set day = {day.AddDays(1)} where books = {books} and channel = {channel} and day = {day}"
            )
            .May(
                $"""
                insert into statement_line (books, id, channel, day, fen, fee, booked, state)
                select books, id, channel, {day}, 0, 0, paid, 'OnlyHub' from dues_order
                where books = {books} and channel = {channel} and paid_at >= {calendar.At(day, TimeOnly.MinValue)}
                    and paid_at < {calendar.At(day.AddDays(1), TimeOnly.MinValue)}
                on conflict do nothing
                """
            )
            .May(
                $"""
                insert into statement_line (books, id, channel, day, fen, fee, booked, state)
                select o.books, r.id, o.channel, {day}, 0, 0, -r.fen, 'OnlyHub' from dues_refund r
                    cross join dues_order o
                where o.id = r.payment and o.books = {books} and o.channel = {channel}
                    and r.done_at < {calendar.At(day.AddDays(1), TimeOnly.MinValue)}
                    and coalesce(r.state, '') <> 'Repaid'
                on conflict do nothing
                """
            );

    [method: ExplicitConstructor]
    private sealed record Known(string Id, string Member, string Books, PayChannel Channel, long Fen);

    [method: ExplicitConstructor]
    private sealed record Due(string Books, PayChannel Channel, DateOnly Day);
}
