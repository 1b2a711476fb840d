using Modules.Cases;

namespace Modules.Services;

/// <summary>A new entry, at the end of the node's directory.</summary>
internal sealed record AddAgency(string? RequestId, string? Node, AgencyKind? Kind, [Text(40)] string? Name);

/// <param name="MovesUp">It changes places with the one of its kind before it.</param>
internal sealed record ChangeAgency(
    string? RequestId,
    [Optional, Text(40)] string? Name,
    [Optional] bool MovesUp,
    [Optional] bool Removed,
    FieldValues? Was = null
) : IEdit;

/// <param name="Id">Absent for a new one.</param>
internal sealed record SetAgencyService(
    string? RequestId,
    [Optional] string? Id,
    [Text(40)] string? Name,
    [Text(100)] string?[]? Papers,
    int UsualDays,
    string?[]? Partners,
    [Optional] bool Removed,
    FieldValues? Was = null
) : IEdit;

/// <param name="Id">Absent for a new one.</param>
internal sealed record SetAgencyContact(
    string? RequestId,
    [Optional] string? Id,
    [Text(40)] string? Name,
    [Text(40)] string? Phone,
    [Optional] bool Removed,
    FieldValues? Was = null
) : IEdit;

/// <summary>Keeps the directory. That is for the committee of its node.</summary>
internal sealed class AgencyService(CommandRunner commands, HubDatabase database, AgencyDirectory directory)
    : IFeature,
        INodeEnds
{
    /// <summary>
    /// Entries of a directory, and services and contacts of an entry: a directory is always read whole.
    /// </summary>
    private const int Max = 50;
    private const int MaxPapers = 20;
    private const int MaxDays = 365;

    public Task<CommandOutcome> Add(Actor actor, AddAgency request) =>
        commands.RunFor(actor.Member, request.RequestId, $"agency {request.Node}", async now =>
        {
            if (!AgencyDirectory.KeptBy(actor).Contains(request.Node))
            {
                return AgencyRefusals.Keeper;
            }

            if (
                request.Kind is not { } kind
                || !Enum.IsDefined(kind)
                || Texts.Required(() => request.Name) is not { } name
            )
            {
                return AgencyRefusals.Values;
            }

            var id = Ids.New("ag-");
            Sql listed = $"select count(*) from agency where node = {request.Node} and removed_at is null";
            return await database.First<long>(listed) >= Max
                ? AgencyRefusals.Full
                : new Changes()
                    .Answer(id)
                    .Audit(AgencyActions.Change, request.Node!, id)
                    .Must(
                        $"""
                        insert into agency (id, node, kind, name, position, created_at)
                        select {id}, {request.Node}, {kind}, {name}, (select coalesce(max(position), 0) + 1 from agency
                            where node = {request.Node}), {now} where ({listed}) < {Max}
                        """
                    );
        });

    public Task<Refusal?> Change(Actor actor, string id, ChangeAgency request) =>
        Keep(actor, id, request.RequestId, AgencyActions.Change, async (agency, now) => request.Removed
                ? new Changes()
                    .Must($"update agency set removed_at = {now} where id = {id}")
                    .May($"delete from agency_contact where agency = {id}")
            : request.MovesUp ? await MoveUp(agency)
            : Edits.Merge(request, request with { Name = agency.Name }, out var edit) is { } clash ? clash
            : Texts.Required(() => edit.Name) is { } name
                ? new Changes().Must($"update agency set name = {name} where id = {id} and name = {agency.Name}")
            : AgencyRefusals.Values);

    /// <summary>A service that is removed stays readable in the cases that asked for it.</summary>
    public Task<Refusal?> SetService(Actor actor, string id, SetAgencyService request) =>
        Keep(actor, id, request.RequestId, AgencyActions.Change, async (agency, now) =>
        {
            var service = Array.Find(agency.Services, it => it.Id == request.Id);
            if (request.Id is not null && service is null)
            {
                return CommonRefusals.NotFound;
            }

            if (request.Removed && request.Id is not null)
            {
                return new Changes().Must($"update agency_service set removed_at = {now} where id = {request.Id}");
            }

            // The directory leaves out partners that have been removed.
            var allPartners = await database.First<string>(
                $"select partners from agency_service where id = {request.Id ?? ""}"
            ) ?? "";
            var serving = (await directory.Serving(agency.Node)).Select(static it => it.Id).ToArray();
            var stored = service is null
                ? request
                : request with
                {
                    Name = service.Name,
                    Papers = service.Papers,
                    UsualDays = service.UsualDays,
                    Partners = [.. allPartners.Split('\n').Intersect(serving)],
                };
            if (Edits.Merge(request, stored, out var edit) is { } clash)
            {
                return clash;
            }

            var papers = Texts.Each(() => edit.Papers)?.Distinct().ToArray();
            var partners = (edit.Partners ?? []).Where(it => it != id).Distinct().ToArray();
            if (
                Texts.Required(() => edit.Name) is not { } name
                || edit.UsualDays is < 1 or > MaxDays
                || papers is not { Length: <= MaxPapers }
                || partners.Length >= Parts.Max
                || partners.Except(serving).Any()
            )
            {
                return AgencyRefusals.Values;
            }

            return request.Id is null && agency.Services.Length >= Max
                ? AgencyRefusals.Full
                : new Changes().Must(
                    $"""
                    insert into agency_service (id, agency, name, papers, usual_days, partners, created_at)
                    values ({request.Id ?? Ids.New("sv-")}, {id}, {name}, {string.Join('\n', papers)},
                        {edit.UsualDays}, {string.Join('\n', partners)}, {now})
                    on conflict (id) do update set name = excluded.name, papers = excluded.papers,
                        usual_days = excluded.usual_days, partners = excluded.partners
                    where agency_service.name = {stored.Name} and agency_service.usual_days = {stored.UsualDays}
                        and agency_service.papers = {string.Join('\n', service?.Papers ?? [])}
                        and agency_service.partners = {allPartners}
                    """
                );
        });

    /// <summary>A link is personal, so it ends when the contact gets another name.</summary>
    public Task<Refusal?> SetContact(Actor actor, string id, SetAgencyContact request) =>
        Keep(actor, id, request.RequestId, AgencyActions.Change, (agency, now) =>
        {
            var contact = Array.Find(agency.Contacts, it => it.Id == request.Id);
            return Task.FromResult(
                request.Id is not null && contact is null ? CommonRefusals.NotFound
                : request.Removed && request.Id is not null
                    ? new Changes().Must($"delete from agency_contact where id = {request.Id}")
                : Edits.Merge(request, request with { Name = contact?.Name, Phone = contact?.Phone }, out var edit)
                    is { } clash
                    ? clash
                : (Texts.Required(() => edit.Name), Texts.Optional(() => edit.Phone)) is not ({ } name, { } phone)
                    ? AgencyRefusals.Values
                : request.Id is null && agency.Contacts.Length >= Max ? AgencyRefusals.Full
                : new Changes()
                    .May(
                        $"update agency_contact set secret = null, linked_at = null, linked_by = null where id = {request.Id ?? ""} and name <> {name}"
                    )
                    .Must(
                        $"""
                        insert into agency_contact (id, agency, name, phone, created_at)
                        values ({request.Id ?? Ids.New("ap-")}, {id}, {name}, {phone}, {now})
                        on conflict (id) do update set name = excluded.name, phone = excluded.phone
                        where agency_contact.name = {contact?.Name ?? ""} and agency_contact.phone = {contact?.Phone
                            ?? ""}
                        """
                    )
            );
        });

    /// <summary>Gives the contact a new link, which ends the one before.</summary>
    /// <param name="secret">What <see cref="CaseCaller.SecretOf"/> makes of its code; null revokes it.</param>
    public Task<Refusal?> Link(Actor actor, string id, string? request, string? contact, string? secret) =>
        Keep(actor, id, request, secret is null ? AgencyActions.Unlink : AgencyActions.Link, async (agency, now) =>
            !agency.Contacts.Any(it => it.Id == contact) ? CommonRefusals.NotFound
            : await database.First<string>(
                $"select id from agency_contact where secret = {secret ?? ""} and id <> {contact}"
            )
                is not null
                ? CommonRefusals.Conflict
            : new Changes().Must(
                $"""
                update agency_contact set secret = {secret},
                    linked_at = {(secret is null ? (DateTimeOffset?)null : now)},
                    link_until = {(secret is null ? (DateTimeOffset?)null : now + AgencyLinks.Life)},
                    linked_by = {(secret is null ? null : actor.Member)} where id = {contact}
                """
            )
        );

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        HandOver(changes, node, $"{into}");

    /// <summary>
    /// Agencies go to the level above with the cases that wait for them. What the organisation offered itself ends with
    /// it.
    /// </summary>
    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        HandOver(
            changes.May(
                $"update agency set removed_at = {change.At} where node = {node} and kind = {AgencyKind.Unit} and removed_at is null"
            ),
            node,
            Above(node)
        );

    private static Sql Above(string node) => $"(select coalesce(parent, id) from node where id = {node})";

    private static void HandOver(Changes changes, string node, Sql heir) =>
        changes
            .May(
                $"update agency set position = position + (select coalesce(max(o.position), 0) from agency o where o.node = {heir}) where node = {node}"
            )
            .May($"update agency set node = {heir} where node = {node}")
            .May($"update service_request set node = {heir} where node = {node}");

    private Task<Refusal?> Keep(
        Actor actor,
        string id,
        string? request,
        string action,
        Func<AgencyView, DateTimeOffset, Task<Changes>> decide
    ) =>
        commands.Run(actor.Member, request, $"{action} {id}", async now =>
            Array.Find((await directory.For(actor)).Agencies, it => it.Id == id) switch
            {
                null => CommonRefusals.NotFound,
                { MayKeep: false } => AgencyRefusals.Keeper,
                var agency => new Changes().Audit(action, agency.Node, id).Then(await decide(agency, now)),
            }
        );

    private async Task<Changes> MoveUp(AgencyView agency)
    {
        var order = (
            await database.Query<(string Id, long Position)>(
                $"""
                select id, position from agency where node = {agency.Node} and kind = {agency.Kind}
                    and removed_at is null order by position, id
                """
            )
        ).ToList();
        var at = order.FindIndex(it => it.Id == agency.Id);
        return at < 1
            ? new Changes()
            : Place(order[at], order[at - 1].Position).Then(Place(order[at - 1], order[at].Position));

        static Changes Place((string Id, long Position) it, long position) =>
            new Changes().Must(
                $"update agency set position = {position} where id = {it.Id} and position = {it.Position}"
            );
    }
}
