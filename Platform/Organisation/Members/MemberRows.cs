namespace Platform.Organisation;

/// <summary>The changes that other areas make to members and memberships.</summary>
public static class MemberRows
{
    /// <summary>Puts a new person on a roster, and notes where they came from.</summary>
    public static Changes Add(NewMember member, string cause, string source, string actor, DateTimeOffset now) =>
        new Changes()
            .Must(
                $"""
                insert into member (id, number, name, category, relation, phone, joined_on, node, created_at, came_later)
                values ({member.Id}, {member.Number}, {member.Name}, {member.Category}, {member.Relation},
                    {member.Phone}, {member.Joined}, {member.Node}, {now}, 1)
                """
            )
            .Must(
                $"insert into membership (member, node, since, kind) values ({member.Id}, {member.Node}, {now}, 'Home')"
            )
            .Must(
                $"""
                insert into organisation_change (at, kind, subject, version, cause, source, actor, to_node, to_category,
                    to_relation)
                values ({now}, 'Standing', {member.Id}, 0, {cause}, {source}, {actor}, {member.Node}, {member.Category},
                    {member.Relation})
                """
            );

    /// <summary>Changes no row unless the column still has the value that it had.</summary>
    public static Sql Correct(string member, Sql column, string was, string wanted, Sql enteredBy) =>
        $"update member set {column} = {wanted}{enteredBy} where id = {member} and coalesce({column}, '') = {was}";

    /// <param name="confirmed">For somebody on probation, the day on which that ends, if it is not after a year.</param>
    public static Sql SetDates(string member, Sql joined, Sql confirmed) =>
        $"update member set joined_on = {joined}, confirmed_on = {confirmed} where id = {member}";

    /// <summary>Changes no row if somebody else has the number.</summary>
    public static Sql SetOwnPhone(string member, string phone) =>
        $"""
            update member set phone = {phone}
            where id = {member} and not exists (select 1 from member o where o.phone = {phone} and o.id <> {member})
            """;

    /// <summary>Takes a 工号 from the company's directory, unless the member has one.</summary>
    public static Sql FillStaffNumber(string member, string number, DateTimeOffset now) =>
        $"update member set staff_number = {number}, staff_by = null, staff_at = {now} where id = {member} and staff_number is null";

    public static Sql BeginCard(string member, string host, DateTimeOffset? since) =>
        $"""
            insert into membership (member, node, since, kind) select {member}, {host}, {since}, 'Card'
            where not exists (select 1 from membership where member = {member} and node = {host} and kind = 'Card'
                and until is null)
            """;

    /// <summary>With the place outside the hub as host, it ends all cards.</summary>
    public static Sql EndCard(string member, string host, DateTimeOffset? at) =>
        $"""
            update membership set until = {at}
            where member = {member} and kind = 'Card' and until is null and (node = {host} or {host} = 'x-outside')
            """;
}

public sealed record NewMember(
    string Id,
    string Number,
    string Name,
    Category Category,
    Relation Relation,
    string? Phone,
    DateOnly? Joined,
    string Node
);
