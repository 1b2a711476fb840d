namespace Modules.Registry;

/// <summary>
/// Bringing pocket members back: invitations and their answers, who was found again, the cards of grids, and namesakes.
/// </summary>
[Tags("Pockets")]
[OpenToUnconfirmed]
internal sealed class OutreachRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
            "/members/{id}/invitation",
            async (string id, InviteMember request, Acting acting, Invitations invitations) =>
                Answers.Done(await invitations.Invite(acting, id, request))
        );
        api.MapLazyPost(
            "/me/invitations/{id}",
            async (string id, AnswerInvitation request, Acting acting, Invitations invitations, TimeProvider clock) =>
                Answers.Done(await invitations.Answer(acting, id, request, clock.Now()))
        );
        api.MapLazyGet("/transfers/pocket/sought", Sought).Shows(Shown.Roster, TransferActions.PocketLook);
        api.MapLazyGet(
                "/transfers/pocket/grids",
                (
                    Acting acting,
                    CoverageAccess access,
                    FoundAgain found,
                    string? node,
                    string? after,
                    CancellationToken cancellation
                ) =>
                    access.List(
                        acting,
                        node,
                        async top =>
                        {
                            var lines = await found.Grids(top.Path, ListMark.Parse(after), cancellation);
                            return new GridCardsView(
                                lines,
                                ListMark.Next(lines, static it => new ListMark(it.Path, it.Node))
                            );
                        },
                        cancellation
                    )
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/transfers/pocket/namesakes", Namesakes).Shows(Shown.Roster, TransferActions.PocketLook);
        api.MapLazyPost(
            "/members/{id}/apart",
            async (string id, TellApart request, Acting acting, Namesakes namesakes) =>
                Answers.Done(await namesakes.TellApart(acting, id, request))
        );
        api.MapLazyPost(
            "/members/{id}/outreach/withdraw",
            async (string id, WithdrawOutreach request, Acting acting, OutreachAmendments amendments) =>
                Answers.Done(await amendments.Withdraw(acting, id, request))
        );
    }

    private static Task<Answer<SoughtMembersView>> Sought(
        Acting acting,
        CoverageAccess access,
        FoundAgain found,
        string? node,
        string? after,
        CancellationToken cancellation
    ) =>
        access.List(
            acting,
            node,
            async top =>
            {
                var lines = await found.People(top.Path, ListMark.Parse(after), cancellation);
                return new SoughtMembersView(
                    [.. lines],
                    ListMark.Next(lines, static it => new ListMark(it.Path, it.Key))
                );
            },
            cancellation
        );

    private static Task<Answer<NamesakesView>> Namesakes(
        Acting acting,
        CoverageAccess access,
        Namesakes namesakes,
        string? node,
        string? after,
        CancellationToken cancellation
    ) =>
        access.List(
            acting,
            node,
            async top =>
            {
                var lines = await namesakes.Below(top.Path, ListMark.Parse(after), cancellation);
                return new NamesakesView(
                    [
                        .. lines.Select(it =>
                            Rights.AuthorizePersonnel(acting, it.OtherPath) is not null
                                ? it with
                                {
                                    OtherNodeName = null,
                                }
                                : it
                        ),
                    ],
                    ListMark.Next(lines, static it => new ListMark(it.Path, it.Member!))
                );
            },
            cancellation
        );
}

internal sealed record SoughtMembersView(SoughtMember[] Items, string? Next);

internal sealed record GridCardsView(IReadOnlyList<GridCard> Items, string? Next);

internal sealed record NamesakesView(Namesake[] Items, string? Next);
