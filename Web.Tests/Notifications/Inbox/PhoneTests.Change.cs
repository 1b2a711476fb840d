using System.Net;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>Members change their own phone number.</summary>
public sealed partial class PhoneTests
{
    private const string NewMobile = "13700001111";

    [Fact]
    public async Task A_member_changes_the_phone_number_with_the_password_and_a_code_to_the_new_one()
    {
        await ListPhoneAsync();
        await Database.Execute($"delete from dues_request");
        using var member = await hub.SignInAsync(Forgetful);
        (await AskChangeAsync(member, NewMobile, "not the password")).Expect(
            HttpStatusCode.BadRequest,
            "password.wrong"
        );
        (await AskChangeAsync(member, "010-6512", Person.Password)).Expect(HttpStatusCode.BadRequest, "phone.mobile");

        (await AskChangeAsync(member, "+86 137 0000 1111", Person.Password)).Expect(HttpStatusCode.NoContent);
        var sent = _provider.Rung[^1];
        (await member.PostAsync("/api/me/phone/change", """{"code":"wrong"}""")).Expect(HttpStatusCode.BadRequest);
        Assert.Equal(Mobile, (await member.GetAsync("/api/me/file")).Json.GetProperty("phone").GetString());
        (await member.PostAsync("/api/me/phone/change", $$"""{"code":"{{sent.Title[4..]}}"}""")).Expect(
            HttpStatusCode.NoContent
        );

        Assert.Equal(NewMobile, sent.User);
        (await SignInAsync(NewMobile, Person.Password)).Expect(HttpStatusCode.OK);
        (await SignInAsync(Mobile, Person.Password)).Expect(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_number_on_somebody_elses_file_is_not_taken_by_a_code()
    {
        await ListPhoneAsync();
        await Database.Execute($"delete from dues_request");
        await Database.Execute($"update member set phone = {NewMobile} where id = {Tenant.Officer.Id}");
        using var member = await hub.SignInAsync(Forgetful);
        (await AskChangeAsync(member, NewMobile, Person.Password)).Expect(HttpStatusCode.NoContent);

        var answer = await member.PostAsync(
            "/api/me/phone/change",
            $$"""{"code":"{{_provider.Rung[^1].Title[4..]}}"}"""
        );

        answer.Expect(HttpStatusCode.Conflict, "phone.taken");
        (await SignInAsync(NewMobile, Person.Password)).Expect(HttpStatusCode.OK);
    }

    private static Task<Reply> AskChangeAsync(HubCaller member, string phone, string password) =>
        member.PostAsync("/api/me/phone/change/code", $$"""{"phone":"{{phone}}","password":"{{password}}"}""");
}
