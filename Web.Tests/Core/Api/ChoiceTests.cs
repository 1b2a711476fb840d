using System.Net;
using Web.Tests.Support;

namespace Web.Tests.Core;

[Trait("Database", "Both")]
public sealed class ChoiceTests(HubServer hub) : IClassFixture<HubServer>
{
    [Theory]
    [InlineData("/api/activities", """{"plan":{"kind":"visit,aid"}}""", "kind")]
    [InlineData("/api/me/tokens", """{"scopes":["read","post,summon"]}""", "scopes")]
    public async Task Choices_that_add_up_to_no_choice_are_refused_with_the_name_of_their_field(
        string path,
        string body,
        string field
    )
    {
        using var officer = await hub.CallAsync(Tenant.Officer);

        var refused = (await officer.PostAsync(path, body)).Expect(HttpStatusCode.BadRequest, "request.invalid");

        Assert.Equal(
            "request.choice",
            refused.Json.GetProperty("fields").GetProperty(field).GetProperty("rule").GetString()
        );
    }
}
