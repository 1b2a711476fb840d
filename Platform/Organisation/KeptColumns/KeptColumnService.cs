namespace Platform.Organisation;

/// <param name="Text">Empty drops the value.</param>
public sealed record CorrectKeptValue(
    string? RequestId,
    string? Heading,
    [Text(KeptValue.MaxText)] string? Text,
    FieldValues? Was = null
) : IEdit;

/// <param name="NewHeading">Empty drops the column with all its values.</param>
public sealed record CorrectKeptColumn(
    string? RequestId,
    string? Heading,
    [Text(KeptValue.MaxHeading)] string? NewHeading
);

/// <param name="Keeper">
/// The highest organisation of the member whose rolls the caller keeps, where they may change whole columns. Absent where
/// they keep none, or there are no values.
/// </param>
public sealed record KeptColumnsView(IReadOnlyList<KeptValue> Values, KeptColumnsKeeper? Keeper);

public sealed record KeptColumnsKeeper(string Id, string Name);

/// <summary>Shows and corrects the further columns that an import has kept.</summary>
public sealed class KeptColumnService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    NameRule names
) : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "rosterColumns",
                "名册附加信息",
                ["member_column"],
                "select heading, text from member_column where member = @Member order by place, heading"
            ),
        ];

    /// <summary>Null unless it is the caller's own, or they keep the member's file.</summary>
    public async Task<KeptColumnsView?> Read(Actor actor, string id, CancellationToken cancellation)
    {
        if (await organisation.Actor(id, cancellation) is not { } member)
        {
            return null;
        }

        var keeps = await Keeps(actor, member);
        if (!keeps && actor.Member != id)
        {
            return null;
        }

        var values = await database.Query<KeptValue>(
            $"select heading, text from member_column where member = {id} order by place, heading",
            cancellation
        );
        var top =
            keeps && values.Count > 0
                ? await organisation.Node(OfficeRules.Reach(actor, member.Path).Split('/')[^2], cancellation)
                : null;
        return new KeptColumnsView(values, top is null ? null : new KeptColumnsKeeper(top.Id, top.Name));
    }

    public Task<Refusal?> CorrectValue(Actor actor, string id, CorrectKeptValue request) =>
        commands.Run(actor.Member, request.RequestId, $"kept-value {id}", async _ =>
        {
            if (await organisation.Actor(id, default) is not { } member || !await Keeps(actor, member))
            {
                return CommonRefusals.NotFound;
            }

            var (heading, text) = (PlainText.Clean(request.Heading), PlainText.Clean(request.Text));
            if ((request.Text is null ? CommonRefusals.Invalid : ValidateText(text, KeptValue.MaxText)) is { } refusal)
            {
                return refusal;
            }

            Sql value = $"member = {id} and heading = {heading}";
            if (await database.First<string>($"select text from member_column where {value}") is not { } stored)
            {
                return KeptColumnRefusals.Gone;
            }

            if (Edits.Merge(request, request with { Text = stored }, out var edit) is not null)
            {
                // Without the stored value, because a look at a person's file is audited.
                return CommonRefusals.EditClash;
            }

            text = PlainText.Clean(edit.Text);
            return text.Length == 0
                ? new Changes()
                    .Must($"delete from member_column where {value} and text = {stored}")
                    .Audit(KeptColumnActions.DropValue, id)
                : new Changes()
                    .Must($"update member_column set text = {text} where {value} and text = {stored}")
                    .Audit(KeptColumnActions.CorrectValue, id);
        });

    /// <summary>For everybody at and below the organisation.</summary>
    public Task<Refusal?> CorrectColumn(Actor actor, string id, CorrectKeptColumn request) =>
        commands.Run(actor.Member, request.RequestId, $"kept-column {id}", async _ =>
        {
            if (
                await organisation.Node(id, default) is not { } node
                || DataRights.AuthorizeRolls(actor, node.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            var (heading, renamed) = (PlainText.Clean(request.Heading), PlainText.Clean(request.NewHeading));
            if (
                (request.NewHeading is null ? CommonRefusals.Invalid : ValidateText(renamed, KeptValue.MaxHeading)) is
                { } refusal
            )
            {
                return refusal;
            }

            Sql column = $"""
                heading = {heading} and member in (select m.id from member m join node n on n.id = m.node
                    where n.path >= {node.Path} and n.path < {Paths.End(node.Path)})
                """;
            Sql both = $"{column} and member in (select c.member from member_column c where c.heading = {renamed})";
            return !await Exists(column) ? KeptColumnRefusals.Gone
                : renamed == heading ? new Changes()
                : renamed.Length == 0
                    ? new Changes()
                        .Must($"delete from member_column where {column}")
                        .Audit(KeptColumnActions.DropColumn, id)
                : await Exists(both) ? KeptColumnRefusals.Taken
                : new Changes()
                    .Must($"update member_column set heading = {renamed} where {column} and not ({both})")
                    .Audit(KeptColumnActions.RenameColumn, id);
        });

    private static Refusal? ValidateText(string text, int max) =>
        PlainText.CodePoints(text) > max ? KeptColumnRefusals.Length
        : IdentityCard.IsIn(text) ? KeptColumnRefusals.IdentityCard
        : null;

    private async Task<bool> Exists(Sql which) =>
        await database.First<string>($"select member from member_column where {which} limit 1") is not null;

    private async Task<bool> Keeps(Actor actor, Actor member) =>
        DataRights.AuthorizeRolls(actor, member.Path) is null && await names.Shows(actor, member.Member);
}

/// <summary>Audit action names. They are stored: never rename one.</summary>
public static class KeptColumnActions
{
    public const string CorrectValue = "member.column-correct";
    public const string DropValue = "member.column-drop";
    public const string RenameColumn = "people.column-rename";
    public const string DropColumn = "people.column-drop";
}
