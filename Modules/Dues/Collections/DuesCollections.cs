using System.Security.Cryptography;
using System.Text;

namespace Modules.Dues;

/// <summary>How money reached a finance officer. The names are stored; never rename one.</summary>
public enum DuesPaymentMethod
{
    Cash,

    /// <summary>By bank, 微信 or 支付宝, without a merchant account. It is booked as money in the bank.</summary>
    Transfer,
}

/// <param name="Fen">The total that the officer was shown. It is checked, never used.</param>
internal sealed record CollectedLine(string? Member, DateOnly? UpTo, long? Fen);

/// <param name="Day">When the money was received. Absent: today.</param>
/// <param name="IsAnother">False refuses a payment whose day and amount a statement has booked for that member.</param>
internal sealed record CollectDues(
    string? RequestId,
    DuesPaymentMethod? Way,
    CollectedLine[]? Lines,
    DateOnly? Day = null,
    bool? IsAnother = null
);

/// <summary>One payment of a collection.</summary>
/// <param name="Fen">All of it, with <paramref name="Extra"/>.</param>
/// <param name="Line">Identifies the line of a statement.</param>
internal sealed record Taking(
    string Member,
    DateOnly UpTo,
    long Fen,
    DateOnly Day,
    long Extra = 0,
    string? Line = null
);

/// <summary>Takes many people's dues in one commit: each gets a receipt, or nobody does.</summary>
internal sealed class DuesCollections(
    CommandRunner commands,
    HubDatabase database,
    DuesAccounts accounts,
    BooksDirectory directory,
    HubCalendar calendar
) : IFeature
{
    public Task<Refusal?> Collect(Actor actor, string node, CollectDues request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"collect {node} {request.Way} {Digest(request.Lines)}",
            async now =>
            {
                var (refusal, scope) = SheetScope.Get(await directory.RightsOf(actor), node);
                var day = request.Day ?? calendar.DateOf(now);
                refusal ??=
                    request.Way is not (DuesPaymentMethod.Cash or DuesPaymentMethod.Transfer) ? CollectionRefusals.Way
                    : !AreDifferentPeople(request.Lines?.Select(static it => it?.Member)) ? CollectionRefusals.People
                    : request.Lines!.Any(static it => it.UpTo is null || it.Fen is null) ? DuesRefusals.Amount
                    : !IsRecent(day, calendar.DateOf(now)) ? CollectionRefusals.Day
                    : null;
                refusal ??= request.IsAnother == false ? await ValidateBooked(scope!, request.Lines!, day) : null;
                return refusal
                    ?? await Book(
                        scope!,
                        request.Way!.Value,
                        [.. request.Lines!.Select(it => new Taking(it.Member!, it.UpTo!.Value, it.Fen!.Value, day))],
                        now
                    );
            }
        );

    internal static bool IsRecent(DateOnly day, DateOnly today) => day <= today && day >= today.AddYears(-1);

    internal static bool AreDifferentPeople(IEnumerable<string?>? members) =>
        members?.ToList() is { Count: > 0 and <= SheetScope.MaxPeople } all
        && !all.Contains(null)
        && all.Distinct().Count() == all.Count;

    /// <summary>Names a list in few characters.</summary>
    internal static string Digest<T>(IEnumerable<T>? items) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', items ?? []))));

    internal async Task<Changes> Book(
        SheetScope scope,
        DuesPaymentMethod way,
        IReadOnlyList<Taking> takings,
        DateTimeOffset now
    )
    {
        var (actor, id) = (scope.Officer, Ids.New("dc-"));
        var loaded = await accounts.Load([.. takings.Select(static it => it.Member).Distinct()], now, default);
        var byMember = loaded.ToDictionary(static it => it.Payer.Id);
        var (booked, paid, nodes) = (new Changes(), new HashSet<string>(), new HashSet<string>());
        foreach (var it in takings)
        {
            if (
                byMember.GetValueOrDefault(it.Member) is not { } account
                || !(scope.Has(account.Payer.Node) || account.Months.Values.Any(month => scope.Has(month.Node)))
            )
            {
                return CommonRefusals.NotFound;
            }

            if (scope.IsOwn(account) && account.OwnPending(null) is not null)
            {
                continue;
            }

            if (
                scope.Bills(account).LastOrDefault(one => one.UpTo <= it.UpTo) is not { } owed
                || owed.Fen + it.Extra != it.Fen
            )
            {
                return CollectionRefusals.LineChanged.About(account.Payer.Name);
            }

            var (branch, taken) = (scope.Taker(account)!, new TakenMoney(way, it.Day, it.Line, id));
            if (scope.IsOwn(account))
            {
                var request = OwnRequest(account, branch, owed.Lines[0].Month, owed.UpTo);
                booked.Then(
                    await CollectNow(
                        account,
                        request with
                        {
                            Fen = it.Fen,
                            Way = way,
                            ReceivedOn = it.Day,
                            Line = it.Line,
                        }
                    )
                );
                continue;
            }

            var channel = it.Fen == 0 ? PayChannel.Credit : PayChannel.Cash;
            var bill = new DuesBill(owed.Lines, it.Extra);
            booked.Then(
                Receipts.Book(account, Orders.NewId(), scope.Books.Id, branch, channel, bill, now, taken, actor)
            );
            paid.Add(it.Member);
            nodes.UnionWith(owed.Lines.Select(line => account.Months[line.Month].Node).Append(branch));
        }

        if (paid.Count > 0)
        {
            booked
                .Must(
                    $"insert into dues_collection (id, node, way, made_name, at) values ({id}, {scope.Node.Id}, {way}, {actor.Name}, {now})"
                )
                .Then(DuesAccounts.Notify([.. paid], DuesNoticeKind.Receipt, now, actor.Name, Urgency.Soon))
                .Then(await directory.NotifyPaid(scope.Rights.Map, nodes));
        }

        return DuesAccounts.Save(loaded).Then(booked).Audit(DuesActions.Collect, "");
    }

    /// <summary>A finance officer's own months, for a second officer to confirm.</summary>
    internal static DuesRequest OwnRequest(DuesAccount account, string branch, DateOnly since, DateOnly until) =>
        new(
            Ids.New("d-"),
            account.Payer.Id,
            DuesRequestKind.OwnCash,
            DuesRequestState.Pending,
            branch,
            since,
            until,
            0,
            "",
            "",
            account.Now
        );

    internal async Task<Changes> CollectNow(DuesAccount account, DuesRequest own)
    {
        var request = DuesRequests.Route(own, await directory.Officers(account.Map, own.Desk));
        return new Changes()
            .Must(DuesRequests.Insert(request))
            .Then(await directory.NotifyDesks(account.Map, request.Desk));
    }

    private async Task<Refusal?> ValidateBooked(SheetScope scope, CollectedLine[] lines, DateOnly day)
    {
        var booked = await database.Query<(string Member, long Fen, string Name, string Node)>(
            $"""
            select member, fen, name, node from dues_receipt where member in {Array.ConvertAll(lines, static it =>
                it.Member
            )}
                and received_on = {day} and line is not null and voided_at is null
            """
        );
        return booked
            .Where(it => scope.Has(it.Node) && lines.Any(line => (line.Member, line.Fen) == (it.Member, it.Fen)))
            .Select(static it => CollectionRefusals.MaybeBooked.About(it.Name))
            .FirstOrDefault();
    }
}
