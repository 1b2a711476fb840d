namespace Modules.Dues;

/// <summary>What a statement holds. With any problem, nothing is written.</summary>
/// <param name="Lines">The incoming ones, by day.</param>
/// <param name="Fen">The sum of those that are matched.</param>
internal sealed record TransferImport(TransferMatch[] Lines, long Fen, bool Imported, TablePreview Preview);

/// <summary>Books the matched lines of a statement.</summary>
/// <param name="Fen">Their sum as the officer was shown it. It is checked, never used.</param>
internal sealed record BookTransfers(string? RequestId, long? Fen);

/// <summary>Takes dues from a statement of 微信, 支付宝 or a bank. Of the file, only a hash of each booked line is kept.</summary>
internal sealed class TransferImports(
    CommandRunner commands,
    HubDatabase database,
    DuesAccounts accounts,
    BooksDirectory directory,
    DuesSheets sheets,
    DuesCollections collections,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>Why this person cannot import a statement here; asked before the file is received.</summary>
    public async Task<Refusal?> Obstacle(Actor actor, string node) =>
        SheetScope.Get(await directory.RightsOf(actor), node).Item1;

    /// <param name="choices">Its <see cref="TableChoices.SamePeople"/> say whose a line is, and confirm its amount.</param>
    /// <param name="book">Null only checks the file.</param>
    public async Task<(Refusal?, TransferImport?)> Import(
        Actor actor,
        string node,
        TableFile file,
        TableChoices choices,
        BookTransfers? book
    )
    {
        var (refusal, scope) = SheetScope.Get(await directory.RightsOf(actor), node);
        if (scope is null)
        {
            return (refusal, null);
        }

        var now = clock.Now();
        string[] members = [.. await scope.Members(database, calendar.DateOf(now).FirstOfMonth())];
        if (members.Length > SheetScope.MaxPeople)
        {
            return (CollectionRefusals.TooMany, null);
        }

        var names = await database.Query<string>($"select name from member where id in {members}");
        var reading = new TableReading(file, TransferColumn.Kind, choices, new TableNames(names));
        var lines = new TransferLines(reading, scope.Books.Id).Read();
        var (matches, takings) = await Match(now);
        var preview = WithoutSettled(reading.Preview(), matches);
        var writes = book is not null && reading.Problems.Count == 0;
        refusal = await sheets.RecordLook(
            actor,
            matches
                .Select(static it => it.Member)
                .OfType<string>()
                .Concat(takings.Select(static it => it.Member))
                .Distinct(),
            DuesActions.Sheet,
            now
        );
        if (refusal is null && writes)
        {
            refusal = await commands.Run(actor.Member, book!.RequestId, $"transfers {node} {book.Fen}", async at =>
            {
                var (_, current) = await Match(at);
                return current.Count == 0 ? NothingSure(preview)
                    : current.Sum(static it => it.Fen) != book.Fen ? CollectionRefusals.LineChanged
                    : await collections.Book(scope, DuesPaymentMethod.Transfer, current, at);
            });
        }

        return (refusal, new TransferImport(matches, takings.Sum(static it => it.Fen), writes, preview));

        async Task<(TransferMatch[], List<Taking>)> Match(DateTimeOffset at)
        {
            var matcher = new TransferMatcher(
                scope,
                await accounts.Load(members, at, default),
                await KnownPayments.Load(database, calendar, members, lines, at),
                reading,
                calendar.DateOf(at)
            );
            return (matcher.Match(lines), matcher.Takings);
        }
    }

    /// <summary>Nothing is asked about a line that no answer would book.</summary>
    private static TablePreview WithoutSettled(TablePreview preview, TransferMatch[] matches)
    {
        var open = matches
            .Where(static it => it.State is not (MatchState.Booked or MatchState.OutOfTime))
            .Select(static it => (it.Sheet, it.Line))
            .ToHashSet();
        var doubts = Array.FindAll(preview.Doubts ?? [], it => it.Taken is null || open.Contains((it.Sheet, it.Line)));
        return preview with { Doubts = doubts.Length > 0 ? doubts : null };
    }

    private static Refusal NothingSure(TablePreview preview) =>
        preview.Doubts?.FirstOrDefault(static it => it.Taken == false) is { } first
            ? CollectionRefusals.NoMatches.And(
                $"第 {first.Line} 行需要确认：{first.Zh}。",
                $"Line {first.Line} has to be confirmed: {first.En}."
            )
            : CollectionRefusals.NoMatches;
}
