namespace Modules.Dues;

/// <summary>A merged branch hands over its months and entries in the tree's own commit.</summary>
internal sealed class BranchSuccession(HubDatabase database) : IFeature, INodeEnds
{
    public void Merges(Changes changes, string node, string into, TreeEvent change)
    {
        Sql branch = $"(select case when kind = 'Group' then parent else id end from node where id = {into})";
        var thisMonth = HubCalendar.Usual.DateOf(change.At).FirstOfMonth();
        changes
            .May($"insert into node_successor (node, successor) values ({node}, {into})")
            .May(
                $"update dues_account set version = version + 1 where member in (select member from dues_month where node = {node})"
            )
            .May(
                $"update dues_month set first_node = node where node = {node} and first_node is null and month < {thisMonth}"
            )
            .May($"update dues_month set node = {branch} where node = {node}")
            .May($"update dues_batch set node = {branch} where node = {node}")
            .May(
                $"update dues_request set desk = {branch} where desk = {node} and (decided_at is null or kind = 'Dispute')"
            )
            .May($"update fund_entry set node = {branch} where node = {node}")
            .May($"update fund_entry set target = {branch} where target = {node}");
    }

    /// <summary>The months of those who are back return with them. Funds that were passed on by voucher would not.</summary>
    public async Task<Changes> Returns(NodeRow node, string? successor)
    {
        var changes = new Changes().May($"delete from node_successor where node = {node.Id}");
        if (successor is null || node.Kind == NodeKind.Group)
        {
            return changes;
        }

        var funds = await database.First<string>(
            $"""
            select node from books where node = {node.Id}
            union all select t.holder from books b cross join ledger_total t where t.books = b.node and t.holder = {node.Id}
            limit 1
            """
        );
        Sql back = $"""
            member in (select m.id from node n join member m on m.node = n.id
                where n.id = {node.Id} or (n.parent = {node.Id} and n.kind = 'Group'))
            """;
        return funds is not null
            ? FundsRefusals.PassedOn
            : changes
                .May($"update dues_account set version = version + 1 where {back}")
                .May(
                    $"update dues_account set version = version + 1 where member in (select member from dues_month where first_node = {node.Id})"
                )
                .May($"update dues_month set node = first_node, first_node = null where first_node = {node.Id}")
                .May($"update dues_month set node = {node.Id} where {back} and node = {successor}")
                .May(
                    $"update dues_request set desk = {node.Id} where {back} and desk = {successor} and state = 'Pending'"
                );
    }

    public async Task<bool> Needs(string node) =>
        await database.First<string>(
            $"""
            select node from dues_month where node = {node} and receipt is null
            union all select node from fund_entry where target = {node}
            union all select node from books where node = {node} limit 1
            """
        )
            is not null;
}

/// <summary>After the tree has changed, moves the balances of merged and moved branches by voucher.</summary>
internal sealed class BranchMoves(
    CommandRunner commands,
    HubDatabase database,
    BooksDirectory directory,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const string Memo = "组织调整，划转余额";

    private (BooksMap?, DateOnly) _followed;

    /// <summary>Also once a day, for money that was on its way when the branch moved.</summary>
    internal async Task Follow()
    {
        var (map, today, complete) = (await directory.Map(), calendar.DateOf(clock.Now()), true);
        var noneThrew = await JobTurn.Each(
            _followed == (map, today) ? [] : await database.Query<string>($"select node from books"),
            async id =>
            {
                var books = await BooksState.ReadOwn(database, map, id);
                var moves = MoveBalances(books, today).Then(MoveCash(books, today)).Then(MoveDebts(books, today));
                complete &=
                    moves.Writes.Count == 0
                    || await commands.Run(books.Claim().Then(moves).Then(await directory.NotifyDesks(map, id))) is null;
            }
        );

        _followed = complete && noneThrew ? (map, today) : default;
    }

    private static Changes MoveBalances(BooksState books, DateOnly today)
    {
        var (map, changes) = (books.Map, new Changes());
        foreach (var (holder, source) in books.Balances.Totals.Select(static it => (it.Holder, it.Source)).Distinct())
        {
            // A balance waits where it is until the new committee has opened its books.
            if (map.Books(holder)?.Id is not { } to || (to == books.Id && map.Branch(holder)!.Id == holder))
            {
                continue;
            }

            var fen = books.Balances.Get(holder, source);
            var owes = to != books.Id && map.Find(books.Id)!.DissolvedAt is null;
            changes
                .Then(
                    new Voucher(Ids.New("v-"), books.Id, today, Memo)
                        .Move(
                            fen,
                            FundAccount.Surplus,
                            owes ? FundAccount.HeldForBooks : FundAccount.Bank,
                            creditNode: owes ? to : null,
                            holder: holder,
                            source: source
                        )
                        .Post()
                )
                .Then(
                    new Voucher(Ids.New("v-"), to, today, Memo)
                        .Move(
                            fen,
                            owes ? FundAccount.InTransit : FundAccount.Bank,
                            FundAccount.Surplus,
                            owes ? books.Id : null,
                            holder: map.Branch(holder)!.Id,
                            source: source
                        )
                        .Post()
                );
        }

        return changes;
    }

    /// <summary>Cash is the committee's, so it stays in its books unless the committee itself is merged.</summary>
    private static Changes MoveCash(BooksState books, DateOnly today)
    {
        var (map, heir, changes) = (books.Map, books.Map.HeirOf(books.Id), new Changes());
        foreach (var cash in books.Positions(FundAccount.Cash))
        {
            var keeper = map.Books(cash.Node)?.Id == heir ? map.Branch(cash.Node)!.Id : heir;
            if ((heir, keeper) != (books.Id, cash.Node))
            {
                changes
                    .Then(books.Balances.Unchanged(FundAccount.Cash, cash.Node))
                    .Then(HandOver(books, FundAccount.Cash, cash, keeper, today));
                foreach (var issuer in map.BooksKeptBy([heir]).Union([books.Id]))
                {
                    changes.May(
                        $"update dues_receipt set node = {keeper} where node = {cash.Node} and books = {issuer} and channel = 'Cash' and banked_at is null and voided_at is null"
                    );
                }
            }
        }

        return changes;
    }

    /// <summary>
    /// What a merged committee owes or is owed passes to its successor, in the books of both sides. Debts between the
    /// two end.
    /// </summary>
    private static Changes MoveDebts(BooksState books, DateOnly today)
    {
        var (heir, changes) = (books.Map.HeirOf(books.Id), new Changes());
        foreach (var account in new[] { FundAccount.HeldForBooks, FundAccount.InTransit })
        {
            // Under the books' own name is money on its way to them, which is confirmed where it was expected.
            foreach (var debt in books.Positions(account).Where(it => it.Node != books.Id))
            {
                var other = books.Map.HeirOf(debt.Node);
                if ((heir, other) != (books.Id, debt.Node))
                {
                    changes.Then(HandOver(books, account, debt, other == heir ? null : other, today));
                }
            }
        }

        return books
            .Positions(FundAccount.HeldForCentre)
            .Where(_ => heir != books.Id)
            .Aggregate(changes, (all, gifts) =>
                all.Then(HandOver(books, FundAccount.HeldForCentre, gifts, heir, today))
            );
    }

    /// <summary>
    /// Clears an amount against the bank account, and records it again in the heir's books under
    /// <paramref name="node"/>, if one is given.
    /// </summary>
    private static Changes HandOver(BooksState books, FundAccount account, NodeAmount it, string? node, DateOnly today)
    {
        var heir = books.Map.HeirOf(books.Id);
        var outgoing = new Voucher(Ids.New("v-"), books.Id, today, Memo).Move(
            it.Fen,
            FundAccount.Bank,
            account,
            creditNode: it.Node,
            source: it.Source
        );
        var incoming = heir == books.Id ? outgoing : new Voucher(Ids.New("v-"), heir, today, Memo);
        incoming.Move(node is null ? 0 : it.Fen, account, FundAccount.Bank, node, source: it.Source);
        return incoming == outgoing ? outgoing.Post() : outgoing.Post().Then(incoming.Post());
    }
}
