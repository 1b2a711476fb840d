using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Platform.Core;
using Platform.Http;
using Platform.Organisation;
using Web.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>What can be told from the routes' types alone.</summary>
public sealed partial class ShownDeclarationTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public void A_route_whose_answer_can_hold_a_person_or_a_private_text_says_what_it_shows()
    {
        var silent =
            from route in DeclaredRoute.Of(hub)
            where route.Shows is null && !route.Row.Contains(" /api/admin/", StringComparison.Ordinal)
            let found = route.Answers.SelectMany(PersonShape.Reachable).SelectMany(PersonalFields).Take(4).ToArray()
            where found.Length > 0
            select $"{route.Row} needs .Shows(…): {string.Join(' ', found)}";

        Assert.True(!silent.Any(), string.Join('\n', silent));
    }

    [Fact]
    public void Where_the_members_choice_decides_every_name_is_marked()
    {
        var unmarked =
            from route in DeclaredRoute.Of(hub)
            where route.Shows is { HasOtherPurpose: false }
            from type in route.Answers.SelectMany(PersonShape.Reachable)
            let name = type.GetProperty("MemberName") ?? type.GetProperty("Name")
            where type.GetProperty("Member") is not null && name?.IsDefined(typeof(NameOfAttribute), false) == false
            select $"type {type.Name}";

        Assert.DoesNotContain(unmarked, static it => !Sightings.Exceptions.IsMatch(it));
    }

    [Fact]
    public void Every_mark_names_properties_that_are_there()
    {
        Type[] marked =
        [
            .. WebHosting.Types.Where(static it =>
                !it.IsGenericTypeDefinition && PersonShape.ContentOf(it) != PersonalContent.None
            ),
        ];

        Assert.True(marked.Length > 50);
        Assert.All(marked, static it => Assert.NotNull(PersonShape.From(it)));
    }

    [Fact]
    public void A_route_is_closed_to_unconfirmed_accounts_only_for_a_private_text()
    {
        var closed = DeclaredRoute.Of(hub).Where(static it => it.IsClosed).ToList();

        Assert.NotEmpty(closed);
        Assert.All(closed, static route =>
            Assert.True(
                route.Shows?.Visibilities.Any(static it => it.Purpose == DisplayPurpose.Private),
                $"{route.Row}: mark its class [OpenToUnconfirmed], or declare the private text that it holds."
            )
        );
    }

    [Theory]
    [InlineData(false, Shown.None, true)]
    [InlineData(true, Shown.None, false)]
    [InlineData(true, Shown.Office | Shown.TalkNote, true)]
    public void A_route_is_closed_to_unconfirmed_accounts_unless_its_class_is_open_and_it_shows_nothing_private(
        bool isClassOpen,
        Shown shown,
        bool isClosed
    )
    {
        var route = new RouteEndpointBuilder(null, RoutePatternFactory.Parse("/api/new"), 0);
        route.Metadata.Add(new ShowsPeople(shown, null, ""));
        if (isClassOpen)
        {
            route.Metadata.Add(new OpenToUnconfirmedAttribute());
        }

        OpenRoutes.CloseUndeclared(route);

        Assert.Equal(isClosed, route.Metadata.OfType<ClosedToUnconfirmed>().Any());
    }

    [Fact]
    public async Task The_members_page_lists_what_the_routes_declare()
    {
        using var member = await hub.CallAsync(Tenant.Member);
        var declared = DeclaredRoute
            .Of(hub)
            .SelectMany(static it => it.Shows?.Visibilities ?? [])
            .Select(static it => $"{it.Shown}");

        var listed = (await member.GetAsync("/api/me/sights")).Json.GetProperty("sights").EnumerateArray().ToList();

        Assert.Equal(
            Enum.GetNames<Shown>()[1..],
            listed.Select(static it => $"{it.GetProperty("shown")}"),
            StringComparer.OrdinalIgnoreCase
        );
        Assert.Equal(Enum.GetNames<Shown>()[1..].Order(), declared.Distinct().Order());
        Assert.Contains(listed, static it =>
            it.GetRawText()
            == """{"shown":"dues","ground":"dues","readers":["branchOfficers","finance"],"isAudited":true}"""
        );
    }

    private static IEnumerable<string> PersonalFields(Type type) =>
        from property in type.GetProperties()
        where
            property.IsDefined(typeof(NameOfAttribute), false)
            || property.IsDefined(typeof(NamesInTextAttribute), false)
            || property.IsDefined(typeof(PrivateTextAttribute), false)
            || (
                property.PropertyType == typeof(string)
                && !property.IsDefined(typeof(JsonIgnoreAttribute), false)
                && (OfAPerson().IsMatch(property.Name) || (property.Name == "Name" && IsSaid(type)))
            )
        select $"{type.Name}.{property.Name}";

    private static bool IsSaid(Type type) =>
        type.GetProperty("Seq") is not null && type.GetProperty("Text") is not null;

    [GeneratedRegex("(^(Member|Author|Officer|Secretary|Speaker|Summoner|Recorder)|By)(Name)?$")]
    private static partial Regex OfAPerson();
}
