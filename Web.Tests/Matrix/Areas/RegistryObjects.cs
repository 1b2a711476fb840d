using Web.Tests.Support;

namespace Web.Tests.Matrix;

internal sealed class RegistryObjects(Setting on)
{
    private readonly string _code = Scene.NewReceipt();

    public Task MakeAsync() =>
        on.Operation.Words switch
        {
            ["declarations", "status"] => DeclarationAsync(),
            ["me", "invitations", _] => InvitationAsync(),
            _ => Task.CompletedTask,
        };

    private async Task DeclarationAsync()
    {
        await on.PostAsync(
            null,
            "/api/declarations",
            new
            {
                receipt = _code,
                name = "赵新",
                category = "applicant",
                place = "东湖街道",
            }
        );
        on.GiveKey("receipt", _code);
    }

    private async Task InvitationAsync()
    {
        var person = await on.Hub.AddSecretaryAsync();
        var member = person.Id;
        await on.Holder.SignInAsync(person.Number, Person.Password);
        await on.Database.Execute($"update member set relation = 'Unknown' where id = {member}");
        await on.PostAsync(Tenant.OfficerAbove, $"/api/members/{member}/invitation", new { target = Tenant.Elsewhere });
        await on.FindAsync($"select transfer from outreach where member = {member}");
    }
}
